//! Fixed-size values in tables with string keys.

use redb::{ReadableTable, Table};

use crate::StorageError;

/// Reads a value of exactly `N` bytes.
pub(crate) fn read<const N: usize>(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
    name: &'static str,
) -> Result<Option<[u8; N]>, StorageError> {
    let Some(value) = table.get(name)? else {
        return Ok(None);
    };
    value
        .value()
        .try_into()
        .map(Some)
        .map_err(|_| StorageError::corrupt(name))
}

/// Reads a value that must exist. A missing value is reported as corruption.
pub(crate) fn read_required<const N: usize>(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
    name: &'static str,
) -> Result<[u8; N], StorageError> {
    read(table, name)?.ok_or_else(|| StorageError::corrupt(name))
}

/// Reads a required big-endian `u64`.
pub(crate) fn read_number(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
    name: &'static str,
) -> Result<u64, StorageError> {
    read_required(table, name).map(u64::from_be_bytes)
}

pub(crate) fn write(
    table: &mut Table<'_, &'static str, &'static [u8]>,
    name: &'static str,
    value: &[u8],
) -> Result<(), StorageError> {
    table.insert(name, value)?;
    Ok(())
}
