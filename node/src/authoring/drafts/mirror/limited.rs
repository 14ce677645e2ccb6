//! A reader with an allowance that can be changed while a library holds the reader.

use std::cell::Cell;
use std::io::{self, Read, Seek, SeekFrom};

/// How many bytes may be read.
#[derive(Default)]
pub(super) struct Allowance {
    read: Cell<u64>,
    limit: Cell<u64>,
}

impl Allowance {
    /// Allows so many bytes from now on, but no more than `total` since the beginning.
    pub(super) fn grant(&self, bytes: u64, total: u64) {
        self.limit
            .set(self.read.get().saturating_add(bytes).min(total));
    }

    pub(super) fn is_spent(&self) -> bool {
        self.left() == 0
    }

    fn left(&self) -> u64 {
        self.limit.get().saturating_sub(self.read.get())
    }
}

/// Fails once its allowance is spent.
pub(super) struct Limited<'a, R>(pub(super) R, pub(super) &'a Allowance);

impl<R: Read> Read for Limited<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Self(inner, allowance) = self;
        if allowance.is_spent() {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        let count = inner.take(allowance.left()).read(buffer)?;
        allowance.read.set(allowance.read.get() + count as u64);
        Ok(count)
    }
}

impl<R: Seek> Seek for Limited<'_, R> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.0.seek(to)
    }

    fn stream_position(&mut self) -> io::Result<u64> {
        self.0.stream_position()
    }
}
