//! LEASE(3,6) for Stateright: the twin of referenceLease in model/gomodel/search_test.go,
//! with the same fields and steps. `others --only stateright` builds and runs it.
//!
//! The argument is the order of the search, `breadth` or `depth`.

use stateright::{Checker, Model, Property};
use std::process::ExitCode;

const CLIENTS: usize = 3;
const ROUNDS: u8 = 6;

#[derive(Clone, Copy, Debug, Default, Hash, PartialEq)]
enum Phase {
    #[default]
    Idle,
    Held,
    Sent,
    Acked,
}

#[derive(Clone, Debug, Default, Hash, PartialEq)]
struct State {
    phase: [Phase; CLIENTS],
    token: [u8; CLIENTS],
    rounds: [u8; CLIENTS],
    owner: Option<u8>,
    issued: u8,
    highest: u8,
    stale: bool,
}

#[derive(Clone, Debug, PartialEq)]
enum Step {
    Acquire(usize),
    Send(usize),
    Arrive(usize),
    Release(usize),
    Crash(usize),
    Expire,
}

impl State {
    fn apply(&mut self, step: Step) {
        match step {
            Step::Acquire(client) => {
                self.issued += 1;
                self.rounds[client] += 1;
                self.owner = Some(client as u8);
                self.token[client] = self.issued;
                self.phase[client] = Phase::Held;
            }
            Step::Send(client) => self.phase[client] = Phase::Sent,
            Step::Arrive(client) => {
                self.phase[client] = Phase::Acked;
                if self.token[client] >= self.highest {
                    self.stale = self.token[client] < self.highest;
                    self.highest = self.token[client];
                }
            }
            Step::Release(client) => {
                self.owner.take_if(|owner| *owner == client as u8);
                self.reset(client);
            }
            Step::Crash(client) => self.reset(client),
            Step::Expire => self.owner = None,
        }
    }

    fn reset(&mut self, client: usize) {
        self.phase[client] = Phase::Idle;
        self.token[client] = 0;
    }
}

struct Lease;

impl Model for Lease {
    type State = State;
    type Action = Step;

    fn init_states(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn actions(&self, state: &State, enabled: &mut Vec<Step>) {
        for (client, phase) in state.phase.iter().enumerate() {
            let may_acquire = state.owner.is_none() && state.rounds[client] < ROUNDS;
            match phase {
                Phase::Idle if may_acquire => enabled.push(Step::Acquire(client)),
                Phase::Idle => {}
                Phase::Held => enabled.extend([Step::Send(client), Step::Crash(client)]),
                Phase::Sent => enabled.extend([Step::Arrive(client), Step::Crash(client)]),
                Phase::Acked => enabled.push(Step::Release(client)),
            }
        }
        if state.owner.is_some() {
            enabled.push(Step::Expire);
        }
    }

    fn next_state(&self, state: &State, step: Step) -> Option<State> {
        let mut next = state.clone();
        next.apply(step);
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::<Self>::always("no-stale-write", |_, state| {
            !state.stale
        })]
    }
}

/// Prints the numbers of states and transitions, or panics after a violation.
fn report(search: impl Checker<Lease>) {
    let search = search.join();
    search.assert_properties();
    let transitions = search.state_count() - 1; // it counts the start state
    println!("{} {transitions}", search.unique_state_count());
}

fn main() -> ExitCode {
    let checker = Lease.checker().threads(1);
    match std::env::args().nth(1).as_deref() {
        Some("breadth") => report(checker.spawn_bfs()),
        Some("depth") => report(checker.spawn_dfs()),
        _ => {
            eprintln!("usage: lease breadth|depth");
            return ExitCode::from(2);
        }
    }
    ExitCode::SUCCESS
}
