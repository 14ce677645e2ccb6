//! A reader whose byte limit can be adjusted while a library owns the reader.

use std::cell::Cell;
use std::io::{self, Read, Seek, SeekFrom};

/// Budget of bytes that may be read.
#[derive(Default)]
pub(super) struct Allowance {
    read: Cell<u64>,
    limit: Cell<u64>,
}

impl Allowance {
    /// Sets the remaining budget to `bytes`, capped so that no more than `total` bytes are read
    /// overall.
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

/// A reader that fails once its allowance is exhausted.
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
