use kube_verdict::source::excerpt;

/// A longer reason gets no further places.
const LONGEST_REASON: usize = 400;

/// What a registry says about a new version of a schema.
#[derive(Clone, Debug, PartialEq)]
pub enum Verdict {
    /// It takes it.
    Compatible,
    /// It refuses it, for this reason.
    Incompatible(String),
    /// Only the registry can tell, for this reason.
    NotChecked(String),
}

impl Verdict {
    /// Compares in the directions that a level asks for. `compare` takes the writer's schema, then the reader's.
    pub(super) fn at_level<S>(level: &str, old: &S, new: &S, compare: impl Fn(&S, &S) -> Verdict) -> Verdict {
        let directions = [
            ("BACKWARD", old, new, "new programs cannot read old records"),
            ("FORWARD", new, old, "old programs cannot read new records"),
        ];
        let asked = directions.into_iter().filter(|(word, ..)| level.starts_with(word) || level.starts_with("FULL"));
        Verdict::all(asked.map(|(_, writer, reader, effect)| match compare(writer, reader) {
            Verdict::Incompatible(why) => Verdict::Incompatible(format!("{effect}: {why}")),
            other => other,
        }))
    }

    /// Returns the first refusal, or else the first doubt.
    pub(super) fn all(verdicts: impl IntoIterator<Item = Verdict>) -> Verdict {
        let mut worst = Verdict::Compatible;
        for verdict in verdicts {
            match verdict {
                Verdict::Incompatible(_) => return verdict,
                Verdict::NotChecked(_) if worst == Verdict::Compatible => worst = verdict,
                _ => {}
            }
        }
        worst
    }

    pub(super) fn require(holds: bool, why: impl FnOnce() -> String) -> Verdict {
        if holds { Verdict::Compatible } else { Verdict::Incompatible(why()) }
    }

    /// Puts a place, such as a field, before the reason.
    pub(super) fn inside(self, kind: &str, name: &str) -> Verdict {
        let placed = |why: String| match why.len() {
            ..LONGEST_REASON => format!("{kind} `{}`: {why}", excerpt(name)),
            _ => format!("…{}", why.trim_start_matches('…')),
        };
        match self {
            Verdict::Compatible => Verdict::Compatible,
            Verdict::Incompatible(why) => Verdict::Incompatible(placed(why)),
            Verdict::NotChecked(why) => Verdict::NotChecked(placed(why)),
        }
    }
}
