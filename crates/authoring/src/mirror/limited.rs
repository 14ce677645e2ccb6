//! A reader whose byte limit can be adjusted while a library owns the reader.

use std::cell::Cell;
use std::io::{self, Read, Seek, SeekFrom};

/// Limits the number of bytes that may be read.
#[derive(Default)]
pub(super) struct ReadBudget {
    read: Cell<u64>,
    limit: Cell<u64>,
}

impl ReadBudget {
    /// Allows reading `bytes` more bytes, up to an overall limit of `total`.
    pub(super) fn grant(&self, bytes: u64, total: u64) {
        self.limit
            .set(self.read.get().saturating_add(bytes).min(total));
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.remaining() == 0
    }

    fn remaining(&self) -> u64 {
        self.limit.get().saturating_sub(self.read.get())
    }
}

/// A reader that fails when its budget is used up.
pub(super) struct LimitedReader<'a, R>(pub(super) R, pub(super) &'a ReadBudget);

impl<R: Read> Read for LimitedReader<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Self(inner, budget) = self;
        if budget.is_exhausted() {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        let count = inner.take(budget.remaining()).read(buffer)?;
        budget.read.set(budget.read.get() + count as u64);
        Ok(count)
    }
}

impl<R: Seek> Seek for LimitedReader<'_, R> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.0.seek(to)
    }

    fn stream_position(&mut self) -> io::Result<u64> {
        self.0.stream_position()
    }
}
