//! A client gets into Kafka exactly if `cpgen show connections` says so. `proof/real/access.py` has the platforms and the clients.

use anyhow::Result;

use super::Case;
use super::strict::case;
use crate::real::build::conda;
use crate::real::cluster::process::run;
use crate::real::platform::project;
use crate::real::stand::Stand;

pub const CASES: &[Case] = &[case("access::table", table)];

fn table(stand: &mut Stand) -> Result<String> {
    stand.needs_power()?;
    stand.clear()?;
    stand.spend();
    let (cluster, outside) = (&stand.cluster, stand.cluster.outside());
    run(cluster
        .command("bash")?
        .args(["-c", "exec python3 \"$@\"", "-", &project("proof/real/access.py"), stand.kube_version()])
        .arg(outside.get_program())
        .args(outside.get_args())
        .arg(conda::kcat()?)
        .current_dir(cluster.folder()))
}
