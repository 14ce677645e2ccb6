//! The counties and the entries of the demo.

/// The county that founds the network, and publishes the three entries below.
pub(super) const AUTHOR: &str = "uelzen";
pub(super) const PROGRAM: &str = "uelzen/heidehelfer";
pub(super) const GUIDE: &str = "uelzen/helfersuche";
pub(super) const SERVICE: &str = "uelzen/heidehelfer-hosting";
/// A word that only the text of the guide has.
pub(super) const GUIDE_WORD: &str = "Schaukasten";
/// The county that finds and adopts the program.
pub(super) const READER: &str = "luechow-dannenberg";
/// The counties that become trustees beside the founder. Together they are a majority without it.
pub(super) const OTHER_TRUSTEES: [&str; 2] = ["coesfeld", "vorpommern-greifswald"];
