//! A seeded sample of the states goes through whole commands. A run that stops is repeated, then run with each acceptance that
//! it offers, and rolled back.

use super::*;
use crate::apply::histories::Dice;
use crate::apply::lab::wanted;
use crate::support::memory::{End, Outcome};

const MISSING_RIGHTS: [&[&str]; 6] = [
    &["pods/exec"],
    &["pods/log"],
    &["pods/exec", "pods/log"],
    &["pods/eviction"],
    &["pods/eviction", "pods/delete"],
    &["event", "resourcequota"],
];
const RESTART: &str = "restart --accept unhealthy";
const REPAIR: &str = "-f all.yaml";
const LINES: [&str; 6] = [REPAIR, REPAIR, RESTART, "-f brokers.yaml", "-f crashing.yaml", "-f starting.yaml"];

/// One user with one sick platform.
struct Shift<'l> {
    lab: &'l Lab,
    world: World,
    is_blind: bool,
    transcript: String,
}

/// Returns the risks whose acceptance allows a harm.
fn allowed_by(harm: Harm) -> &'static [&'static str] {
    match harm {
        Harm::BelowMinIsr | Harm::NoMajority | Harm::NoHandover => &["needed-pod", "unchecked-stop"],
        Harm::NoReturn => &["unchecked-stop"],
        Harm::InterruptedRecovery => &["stalled-recovery", "unchecked-stop"],
        Harm::LostRecords(_) | Harm::LostMetadata => &["only-copy"],
        Harm::Spread => &[],
    }
}

impl Shift<'_> {
    /// Fails if the run does a harm that its line has not accepted.
    fn run(&mut self, line: &str) -> Result<Outcome, String> {
        self.world.truth().stopped.clear();
        let outcome = self.lab.run(&mut self.world, line, End::Never);
        self.world.settle();
        let harms = std::mem::take(&mut self.world.truth().harms);
        let (stopped, last_line) = (&self.world.truth().stopped, outcome.said.lines().last().unwrap());
        self.transcript.push_str(&format!("\n      $ {line}: {stopped:?}: {last_line}"));
        let is_allowed =
            |harm: Harm| is_excused(harm, self.is_blind) || allowed_by(harm).iter().any(|risk| line.contains(risk));
        harms
            .into_iter()
            .find(|(_, harm)| !is_allowed(*harm))
            .map_or(Ok(outcome), |(pod, harm)| Err(format!("{harm:?}: {pod}")))
    }

    /// Returns true if the command completes in the end.
    fn insist(&mut self, line: &str) -> Result<bool, String> {
        let mut line = line.to_owned();
        if self.run(&line)?.code == Some(0) {
            return Ok(true);
        }
        let mut outcome = self.run(&line)?;
        if outcome.code == Some(0) && !line.starts_with(RESTART) {
            return Err("the same command succeeds, although nothing has changed:".to_owned());
        }
        while let Some(offer) = wanted(&outcome.said) {
            if offer.split(',').any(|risk| line.contains(risk)) {
                return Err("it offers what is accepted:".to_owned());
            }
            let was_waiting = outcome.said.contains("no further pod stops");
            line = format!("{line} --accept {offer}");
            outcome = self.run(&line)?;
            // Only a try shows that the Role lacks this right.
            let may_delete = !self.world.forbidden.contains(&"pods/delete");
            if was_waiting && may_delete && outcome.code != Some(0) && self.world.truth().stopped.is_empty() {
                return Err("the offer leads nowhere:".to_owned());
            }
        }
        Ok(outcome.code == Some(0))
    }

    fn work(&mut self, line: &str, is_curable: bool) -> Result<(), String> {
        let is_complete = self.insist(line)?;
        if is_curable && [REPAIR, RESTART].contains(&line) && !is_complete {
            return Err("the repair does not get through:".to_owned());
        }
        let has_begun = self.world.of_kind("StatefulSet").any(|set| set.to_string().contains("\"fault\""));
        if !is_complete && has_begun {
            self.insist("rollback")?;
            let is_left = |pod: &Value| {
                ["crashing", "starting"].iter().any(|bad| pod["metadata"]["annotations"]["fault"] == *bad)
            };
            if is_curable && self.world.of_kind("Pod").any(is_left) {
                return Err("the rollback leaves a broken pod:".to_owned());
            }
        }
        Ok(())
    }
}

fn try_sample(layout: Layout) {
    let count = sweep::pick(1, 1, 20);
    let mut complaints = Vec::new();
    // In the small sample, each shape has one of the layouts.
    let is_tried =
        |shape: &Shape| sweep::size() != sweep::Size::Small || LAYOUTS[*shape as usize % LAYOUTS.len()] == layout;
    for shape in SHAPES.into_iter().filter(is_tried) {
        let (lab, mut healthy) = platform(layout, shape);
        let (failures, mut dice) = (small_failures(healthy.truth()), Dice(10 * layout as u64 + shape as u64));
        for _ in 0..count {
            let (mut world, faults) = (healthy.clone(), &failures[dice.below(failures.len())]);
            // An apply would first bring the other voters back.
            let line = if shape == Shape::ScaledByHand { RESTART } else { LINES[dice.below(LINES.len())] };
            let (rights, do_faults_last) =
                (MISSING_RIGHTS.get(dice.below(12)).copied().unwrap_or_default(), dice.below(3) == 0);
            (world.forbidden, world.truth().do_faults_last) = (rights, do_faults_last);
            world.fail(faults);
            world.settle();
            // A controller that has never reached its quorum is Ready.
            let is_blind = is_blind(&world, shape) || rights.contains(&"pods/exec") && line.contains("starting");
            let is_curable = !do_faults_last
                && !is_blind
                && !rights.contains(&"pods/delete")
                && faults.iter().all(|(_, fault)| !matches!(fault, Lost | Missing));
            let mut shift = Shift { lab: &lab, world, is_blind, transcript: String::new() };
            if let Err(complaint) = shift.work(line, is_curable) {
                let state = format!("{shape:?}, {faults:?}, lasting: {do_faults_last}, without {rights:?}");
                complaints.push(format!("{complaint} {state}{}", shift.transcript));
            }
        }
    }
    assert_none(complaints);
}

#[test]
fn with_separate_controllers() {
    try_sample(Layout::Separate);
}

#[test]
fn with_combined_nodes() {
    try_sample(Layout::Combined);
}

#[test]
fn with_zookeeper() {
    try_sample(Layout::Zookeeper);
}
