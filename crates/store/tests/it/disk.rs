//! A simulated single-file disk that journals every write, so that a power cut can be replayed at
//! any point.
//!
//! Only flushed data is guaranteed to survive a cut. Unflushed pages may be kept, lost or torn at a
//! sector boundary.

use std::io::{self, ErrorKind};
use std::sync::{Arc, Mutex};

use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::Rng;
use redb::{BackendError, StorageBackend};

/// Page size of the simulated disk. In a crash, each unflushed page is kept, lost or partially
/// written.
const PAGE: usize = 4096;
/// Size of an atomic write.
const SECTOR: usize = 512;

#[derive(Clone, Debug, Default)]
pub(crate) struct Machine(Arc<Mutex<State>>);

#[derive(Debug, Default)]
struct State {
    file: Vec<u8>,
    journal: Vec<Step>,
    failure: InjectedFault,
}

#[derive(Clone, Debug)]
enum Step {
    Write {
        offset: u64,
        data: Vec<u8>,
    },
    Length {
        length: u64,
    },
    Sync,
    /// Marks the point at which the commit with this sequence number completed.
    Acknowledged(u64),
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) enum InjectedFault {
    #[default]
    None,
    /// The disk becomes full after this many steps.
    FullAfter(u64),
    /// After this many steps, the next one fails with an I/O error. Later steps succeed.
    OnceAfter(u64),
}

/// A disk image after a simulated power cut, and the last sequence number that was committed before
/// the cut.
pub(crate) struct Image {
    pub(crate) machine: Machine,
    pub(crate) acknowledged: u64,
}

#[derive(Debug)]
pub(crate) struct Disk {
    machine: Machine,
}

impl Machine {
    pub(crate) fn store(&self) -> Disk {
        Disk {
            machine: self.clone(),
        }
    }

    pub(crate) fn with_file(file: Vec<u8>) -> Self {
        Self(Arc::new(Mutex::new(State {
            file,
            ..State::default()
        })))
    }

    pub(crate) fn file(&self) -> Vec<u8> {
        self.0.lock().unwrap().file.clone()
    }

    pub(crate) fn acknowledge(&self, number: u64) {
        self.0
            .lock()
            .unwrap()
            .journal
            .push(Step::Acknowledged(number));
    }

    pub(crate) fn fail(&self, failure: InjectedFault) {
        self.0.lock().unwrap().failure = failure;
    }

    pub(crate) fn steps(&self) -> usize {
        self.0.lock().unwrap().journal.len()
    }

    /// Returns the disk image left by a power cut after `steps` operations. `start` is the initial
    /// content of the file.
    pub(crate) fn cut_power(&self, start: &[u8], steps: usize, rng: &mut ChaCha8Rng) -> Image {
        let mut durable = start.to_vec();
        let mut pending = Vec::new();
        let mut acknowledged = 0;
        let state = self.0.lock().unwrap();
        for step in &state.journal[..steps] {
            match step {
                Step::Acknowledged(number) => acknowledged = *number,
                Step::Sync => pending.drain(..).for_each(|step| apply(&mut durable, step)),
                Step::Write { .. } | Step::Length { .. } => pending.push(step),
            }
        }
        for step in pending {
            apply_partially(&mut durable, step, rng);
        }
        Image {
            machine: Self::with_file(durable),
            acknowledged,
        }
    }
}

impl State {
    fn step(&mut self, step: Step) -> io::Result<()> {
        match &mut self.failure {
            InjectedFault::None => {}
            InjectedFault::FullAfter(0) => return Err(ErrorKind::StorageFull.into()),
            InjectedFault::OnceAfter(0) => {
                self.failure = InjectedFault::None;
                return Err(io::Error::other("injected I/O error"));
            }
            InjectedFault::FullAfter(remaining) | InjectedFault::OnceAfter(remaining) => {
                *remaining -= 1
            }
        }
        apply(&mut self.file, &step);
        self.journal.push(step);
        Ok(())
    }
}

impl StorageBackend for Disk {
    fn len(&self) -> Result<u64, BackendError> {
        Ok(self.machine.0.lock().unwrap().file.len() as u64)
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
        let state = self.machine.0.lock().unwrap();
        let start = usize::try_from(offset).unwrap();
        let bytes = state
            .file
            .get(start..start + out.len())
            .ok_or(io::Error::from(ErrorKind::UnexpectedEof))?;
        out.copy_from_slice(bytes);
        Ok(())
    }

    fn set_len(&self, length: u64) -> Result<(), BackendError> {
        let mut state = self.machine.0.lock().unwrap();
        Ok(state.step(Step::Length { length })?)
    }

    fn sync_data(&self) -> Result<(), BackendError> {
        Ok(self.machine.0.lock().unwrap().step(Step::Sync)?)
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
        let data = data.to_vec();
        let mut state = self.machine.0.lock().unwrap();
        Ok(state.step(Step::Write { offset, data })?)
    }
}

fn apply(file: &mut Vec<u8>, step: &Step) {
    match step {
        Step::Write { offset, data } => overwrite(file, usize::try_from(*offset).unwrap(), data),
        Step::Length { length } => file.resize(usize::try_from(*length).unwrap(), 0),
        Step::Sync | Step::Acknowledged(_) => {}
    }
}

/// Applies a random part of an unflushed write to `file`.
fn apply_partially(file: &mut Vec<u8>, step: &Step, rng: &mut ChaCha8Rng) {
    let Step::Write { offset, data } = step else {
        if rng.next_u32().is_multiple_of(2) {
            apply(file, step);
        }
        return;
    };
    let mut offset = usize::try_from(*offset).unwrap();
    for page in data.chunks(PAGE) {
        let kept = match rng.next_u32() % 3 {
            0 => 0,
            1 => page.len(),
            _ => (rng.next_u32() as usize % (PAGE / SECTOR) * SECTOR).min(page.len()),
        };
        overwrite(file, offset, &page[..kept]);
        offset += page.len();
    }
}

fn overwrite(file: &mut Vec<u8>, offset: usize, data: &[u8]) {
    if !data.is_empty() {
        file.resize(file.len().max(offset + data.len()), 0);
        file[offset..offset + data.len()].copy_from_slice(data);
    }
}
