//! Limits on the files of one asset.

/// Maximum size of one file: 4 GiB.
pub const FILE_BYTES_MAX: u64 = 4 * 1024 * 1024 * 1024;
/// Maximum total size of an asset: 16 GiB.
pub const ASSET_BYTES_MAX: u64 = 16 * 1024 * 1024 * 1024;
/// Maximum number of files in an asset.
pub const FILES_MAX: usize = 10_000;
/// Maximum number of path components, including the file name.
pub const DEPTH_MAX: usize = 16;
const _: () = assert!(
    FILE_BYTES_MAX <= ASSET_BYTES_MAX,
    "file size limit must not exceed the asset size limit"
);
