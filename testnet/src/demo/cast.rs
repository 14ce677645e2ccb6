//! The counties and the entry of the demo.

/// The county that founds the network, and publishes the demo's main entry.
pub(super) const AUTHOR: &str = "uelzen";
pub(super) const SLUG: &str = "heidehelfer";
pub(super) const REFERENCE: &str = "uelzen/heidehelfer";
pub(super) const VERSION: &str = "2.1.0";
/// The county that finds and adopts the demo's main entry.
pub(super) const READER: &str = "luechow-dannenberg";
/// The counties that become trustees beside the founder. Together they are a majority without it.
pub(super) const OTHER_TRUSTEES: [&str; 2] = ["coesfeld", "vorpommern-greifswald"];
