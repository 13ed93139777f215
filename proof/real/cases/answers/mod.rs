//! Records what real Kafka answers in each state of a pod. The model of `tests/apply/failures` must answer alike.
//!
//! `CPGEN_BLESS=1` writes the recordings. `CPGEN_SCENES=frozen,lost` runs only these scenes, in this order.

mod layout;
mod recording;
mod scenes;
mod stage;

use std::time::Instant;

use anyhow::{Context, Result, ensure};

use super::{Case, Shape, Shared, When};
use crate::real::stand::Stand;
use layout::Layout;
use recording::Recording;
use stage::Stage;

const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run }
}

pub const CASES: &[Case] = &[
    case("answers::separate", |stand| answers(stand, Layout::Separate)),
    case("answers::zookeeper", |stand| answers(stand, Layout::Zookeeper)),
    case("answers::combined", |stand| answers(stand, Layout::Combined)),
];

/// A scene that fails does not keep the later ones from running, if the platform recovers.
fn answers(stand: &mut Stand, layout: Layout) -> Result<String> {
    let scenes = scenes::chosen(layout)?;
    let mut stage = Stage::install(stand, layout)?;
    let mut failed = Vec::new();
    for scene in &scenes {
        let begin = Instant::now();
        let cast = stage.cast(scene)?;
        let mut recording = Recording::begin(&stage, &cast)?;
        let recorded = stage.cause(&cast).and_then(|()| recording.ask(&stage, &cast));
        match recorded {
            Ok(()) if std::env::var_os("CPGEN_BLESS").is_some() => recording.save(&stage, scene.name)?,
            Ok(()) => {}
            Err(error) => {
                eprintln!("{}: {error:#}", scene.name);
                failed.push(scene.name);
            }
        }
        stage.undo(&cast).with_context(|| format!("the end of {}", scene.name))?;
        eprintln!("{}-{}: {} s", layout.name(), scene.name, begin.elapsed().as_secs());
    }
    ensure!(failed.is_empty(), "these scenes have failed: {}", failed.join(", "));
    Ok(format!("{} scenes", scenes.len()))
}
