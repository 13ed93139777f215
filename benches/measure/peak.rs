use std::os::unix::process::ExitStatusExt;
use std::process::{Command, ExitStatus, Stdio};

/// Runs a command to its end. Returns its exit status and its peak resident memory in KiB.
pub fn peak(command: &mut Command) -> (ExitStatus, i64) {
    let (status, usage) = usage(command);
    (status, usage.ru_maxrss)
}

/// Runs a command to its end. Returns what `wait4` says about it and the children that it has waited for.
#[allow(clippy::zombie_processes, reason = "wait4 waits, and tells what the process used")]
pub fn usage(command: &mut Command) -> (ExitStatus, libc::rusage) {
    let child = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().expect("the command starts");
    let mut status = 0;
    let mut usage = std::mem::MaybeUninit::<libc::rusage>::zeroed();
    // SAFETY: both pointers point to local variables, and nobody else waits for this child process.
    let usage = unsafe {
        libc::wait4(child.id() as i32, &mut status, 0, usage.as_mut_ptr());
        usage.assume_init()
    };
    (ExitStatus::from_raw(status), usage)
}
