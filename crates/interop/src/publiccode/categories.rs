//! Maps the categories, software types and scopes of publiccode.yml to values of an asset.

/// Categories of publiccode.yml, versions 0.2 to 0.7.
const CATEGORIES: &[&str] = &[
    "accounting",
    "agile-project-management",
    "applicant-tracking",
    "application-development",
    "appointment-scheduling",
    "backup",
    "billing-and-invoicing",
    "blog",
    "budgeting",
    "business-intelligence",
    "business-process-management",
    "cad",
    "call-center-management",
    "cloud-management",
    "collaboration",
    "communications",
    "compliance-management",
    "contact-management",
    "content-management",
    "crm",
    "customer-service-and-support",
    "data-analytics",
    "data-collection",
    "data-visualization",
    "design",
    "design-system",
    "digital-asset-management",
    "digital-citizenship",
    "document-management",
    "donor-management",
    "e-commerce",
    "e-signature",
    "educational-content",
    "email-management",
    "email-marketing",
    "employee-management",
    "enterprise-project-management",
    "enterprise-social-networking",
    "erp",
    "event-management",
    "facility-management",
    "feedback-and-reviews-management",
    "financial-reporting",
    "fleet-management",
    "fundraising",
    "gamification",
    "geographic-information-systems",
    "grant-management",
    "graphic-design",
    "help-desk",
    "hr",
    "ide",
    "identity-management",
    "instant-messaging",
    "integrated-library-system",
    "inventory-management",
    "it-asset-management",
    "it-development",
    "it-management",
    "it-security",
    "it-service-management",
    "knowledge-management",
    "learning-management-system",
    "marketing",
    "mind-mapping",
    "mobile-marketing",
    "mobile-payment",
    "network-management",
    "office",
    "online-booking",
    "online-community",
    "payment-gateway",
    "payroll",
    "predictive-analysis",
    "procurement",
    "productivity-suite",
    "project-collaboration",
    "project-management",
    "property-management",
    "real-estate-management",
    "regulations-and-directives",
    "remote-support",
    "resource-management",
    "sales-management",
    "seo",
    "service-desk",
    "social-media-management",
    "survey",
    "talent-management",
    "task-management",
    "taxes-management",
    "test-management",
    "time-management",
    "time-tracking",
    "translation",
    "video-conferencing",
    "video-editing",
    "visitor-management",
    "voip",
    "warehouse-management",
    "web-collaboration",
    "web-conferencing",
    "website-builder",
    "whistleblowing",
    "workflow-management",
    "other",
];

/// Valid values of `softwareType`.
pub(crate) const SOFTWARE_TYPES: &[&str] = &[
    "standalone/mobile",
    "standalone/iot",
    "standalone/desktop",
    "standalone/web",
    "standalone/backend",
    "standalone/other",
    "addon",
    "library",
    "configurationFiles",
];

/// Maps publiccode.yml scopes to entry topics.
const SCOPES: &[(&str, &str)] = &[
    ("agriculture", "agriculture"),
    ("culture", "culture-tourism"),
    ("education", "education-work"),
    ("emergency-services", "safety"),
    ("employment", "education-work"),
    ("energy", "energy-climate"),
    ("environment", "environment"),
    ("finance-and-economic-development", "local-economy"),
    ("government", "administration"),
    ("healthcare", "health-care"),
    ("infrastructures", "infrastructure"),
    ("justice", "safety"),
    ("local-authorities", "administration"),
    ("manufacturing", "local-economy"),
    ("research", "data-geo"),
    ("science-and-technology", "data-geo"),
    ("security", "safety"),
    ("society", "community"),
    ("sport", "community"),
    ("tourism", "culture-tourism"),
    ("transportation", "mobility"),
    ("welfare", "social"),
];

/// Returns the canonical spelling of a category.
pub(crate) fn category(text: &str) -> Option<&'static str> {
    find(CATEGORIES, text)
}

/// Returns the canonical spelling of a software type.
pub(crate) fn software_type(text: &str) -> Option<&'static str> {
    find(SOFTWARE_TYPES, text)
}

/// Returns the scope that best matches a topic.
pub(crate) fn scope(topic: &str) -> Option<&'static str> {
    let preferred = match topic {
        "administration" => Some("local-authorities"),
        "safety" => Some("security"),
        "culture-tourism" => Some("culture"),
        "local-economy" => Some("finance-and-economic-development"),
        "community" => Some("society"),
        _ => None,
    };
    preferred.or_else(|| {
        SCOPES
            .iter()
            .find(|(_, mapped)| *mapped == topic)
            .map(|(scope, _)| *scope)
    })
}

/// Returns the topic of a scope.
pub(crate) fn topic(scope: &str) -> Option<&'static str> {
    SCOPES
        .iter()
        .find(|(known, _)| known.eq_ignore_ascii_case(scope.trim()))
        .map(|(_, topic)| *topic)
}

fn find(list: &[&'static str], text: &str) -> Option<&'static str> {
    list.iter()
        .copied()
        .find(|known| known.eq_ignore_ascii_case(text.trim()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lookup_ignores_case_and_rejects_unknown() {
        assert_eq!(category("IT-Security "), Some("it-security"));
        assert_eq!(category("angular"), None);
        assert_eq!(
            software_type("configurationfiles"),
            Some("configurationFiles")
        );
        assert_eq!(topic("healthcare"), Some("health-care"));
        assert_eq!(topic("defence"), None);
    }
}
