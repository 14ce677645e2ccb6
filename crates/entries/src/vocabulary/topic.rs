//! Maps topics to the EU data themes (authority table `data-theme`).

/// Returns the code of a topic's EU data theme.
pub fn theme(topic: &str) -> Option<&'static str> {
    let found = THEMES.iter().find(|(known, _)| *known == topic);
    found.map(|(_, theme)| *theme)
}

const THEMES: &[(&str, &str)] = &[
    ("education-work", "EDUC"),
    ("community", "SOCI"),
    ("health-care", "HEAL"),
    ("mobility", "TRAN"),
    ("administration", "GOVE"),
    ("local-economy", "ECON"),
    ("family-youth", "SOCI"),
    ("culture-tourism", "EDUC"),
    ("environment", "ENVI"),
    ("safety", "JUST"),
    ("data-geo", "REGI"),
    ("inclusion", "GOVE"),
    ("social", "SOCI"),
    ("housing-planning", "REGI"),
    ("energy-climate", "ENER"),
    ("agriculture", "AGRI"),
    ("infrastructure", "TECH"),
    ("cross-cutting", "GOVE"),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::vocabulary::TOPIC;

    #[test]
    fn every_topic_maps_to_an_eu_data_theme() {
        let topics: Vec<_> = THEMES.iter().map(|(topic, _)| *topic).collect();
        assert_eq!(topics, TOPIC.values().collect::<Vec<_>>());
        assert_eq!(theme("mobility"), Some("TRAN"));
    }
}
