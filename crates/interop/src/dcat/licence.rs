//! Maps SPDX expressions to the DCAT-AP.de licence list. The mapping is lossy, so the original
//! expression is also exported as `dct:rights`.

use kreisnetz_entries::schema::licence::{Family, family};

/// Returns the IRI of the closest DCAT-AP.de licence, and whether it requires attribution.
pub(super) fn to_dcat_ap_de(spdx: &str) -> (String, bool) {
    let (name, needs_attribution) = match spdx {
        "CC-BY-4.0" => ("cc-by/4.0", true),
        "CC-BY-SA-4.0" => ("cc-by-sa/4.0", true),
        "CC-BY-NC-4.0" => ("cc-by-nc/4.0", true),
        "CC-BY-ND-4.0" => ("cc-by-nd/4.0", true),
        "CC0-1.0" => ("cc-zero", false),
        "DL-DE-BY-2.0" => ("dl-by-de/2.0", true),
        "DL-DE-ZERO-2.0" => ("dl-zero-de/2.0", false),
        "ODbL-1.0" => ("odbl", true),
        "ODC-By-1.0" => ("odby", true),
        "PDDL-1.0" => ("odcpddl", false),
        "GPL-3.0" | "GPL-3.0+" | "GPL-3.0-only" | "GPL-3.0-or-later" => ("gpl/3.0", false),
        "Apache-2.0" => ("apache", false),
        id if id.starts_with("BSD-") && !id.contains(' ') => ("bsd", false),
        id if id.starts_with("MPL-") && !id.contains(' ') => ("mozilla", false),
        other => from_family(family(other)),
    };
    (
        format!("http://dcat-ap.de/def/licenses/{name}"),
        needs_attribution,
    )
}

/// Returns the DCAT-AP.de licence for `family`, and whether it requires attribution.
const fn from_family(family: Family) -> (&'static str, bool) {
    match family {
        Family::Permissive | Family::Copyleft | Family::PublicDomain => ("other-opensource", false),
        Family::OpenData => ("other-open", true),
        Family::NotOpen => ("other-closed", false),
    }
}

#[cfg(test)]
mod tests {
    use super::to_dcat_ap_de;

    fn name(spdx: &str) -> String {
        to_dcat_ap_de(spdx)
            .0
            .rsplit("licenses/")
            .next()
            .unwrap_or_default()
            .to_owned()
    }

    #[test]
    fn maps_spdx_licences_to_dcat_identifiers() {
        assert_eq!(name("EUPL-1.2"), "other-opensource");
        assert_eq!(name("MIT OR Apache-2.0"), "other-opensource");
        assert_eq!(name("CC-BY-3.0"), "other-open");
        assert_eq!(name("LicenseRef-eigene"), "other-closed");
        assert_eq!(name("MPL-2.0"), "mozilla");
        assert_eq!(
            name("BSD-3-Clause AND LicenseRef-eigene"),
            "other-closed",
            "one closed operand makes the expression closed"
        );
        assert_eq!(name("PDDL-1.0"), "odcpddl");
        assert_eq!(
            to_dcat_ap_de("CC-BY-4.0"),
            ("http://dcat-ap.de/def/licenses/cc-by/4.0".to_owned(), true)
        );
        assert_eq!(
            to_dcat_ap_de("CC-BY-NC-4.0"),
            (
                "http://dcat-ap.de/def/licenses/cc-by-nc/4.0".to_owned(),
                true
            )
        );
    }

    #[test]
    fn handles_deprecated_ids_and_compound_expressions() {
        for spdx in [
            "AGPL-3.0",
            "LGPL-2.1+",
            "MIT OR CC-BY-4.0",
            "MIT OR LicenseRef-eigene",
            "EUPL-1.2 AND CC-BY-4.0",
        ] {
            assert_eq!(name(spdx), "other-opensource", "{spdx}");
        }
        for spdx in ["GPL-3.0", "GPL-3.0+", "GPL-3.0-or-later"] {
            assert_eq!(name(spdx), "gpl/3.0", "{spdx}");
        }
    }
}
