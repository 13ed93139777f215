//! The script of the workflow `images`, on the test cluster and so with the images of the tests.

use anyhow::Result;

use super::{Case, Shape, Shared, When};
use crate::real::build::Line;
use crate::real::cluster::process::run;
use crate::real::platform::project;
use crate::real::stand::Stand;

/// These cases run on real nodes. The test images of 8.4 have no stand-ins for Confluent's servers, so 8.3 takes its place.
pub const CASES: &[Case] = &[
    Case {
        name: "images::script_7_9",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: |stand| script(stand, Line::V7),
    },
    Case {
        name: "images::script_8",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: |stand| script(stand, Line::V8),
    },
];

/// The script starts this program again. With these variables, it would choose and record cases as a part of this run.
const OUTER_RUN: [&str; 5] = ["CPGEN_PART", "CPGEN_COMMIT", "CPGEN_TIMES", "CPGEN_REAL_PART", "CPGEN_REAL_SANDBOX"];

fn script(stand: &mut Stand, line: Line) -> Result<String> {
    stand.clear()?;
    let mut script = stand.cluster.command(&project(".ci/images"))?;
    script.arg(line.version()).env("CPGEN_STAND_INS", "1").env("CPGEN_PROOF", std::env::current_exe()?);
    for variable in OUTER_RUN {
        script.env_remove(variable);
    }
    let output = run(&mut script)?;
    stand.cluster.renew_volumes(&[])?;
    Ok(output.lines().last().unwrap_or_default().to_owned())
}
