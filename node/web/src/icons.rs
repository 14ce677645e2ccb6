//! One icon for each field of work.

/// Returns the SVG path of a topic's icon, in a square of 24 units.
#[rustfmt::skip]
pub(crate) fn of_topic(topic: &str) -> &'static str {
    match topic {
        "education-work" => "M2 9l10-5 10 5-10 5zM6 11.5V16c3 2.7 9 2.7 12 0v-4.5M22 9v6",
        "community" => "M6 8a3 3 0 1 0 6 0 3 3 0 1 0-6 0M2.5 20c0-8 13-8 13 0M15.5 5.2a3 3 0 0 1 0 5.6M18 14.5c2.3.8 3.5 2.7 3.5 5.5",
        "health-care" => "M12 20C5 15.5 3 12 3 9a4.7 4.7 0 0 1 9-1.8A4.7 4.7 0 0 1 21 9c0 3-2 6.5-9 11z",
        "mobility" => "M5 18V6a2 2 0 0 1 2-2h10a2 2 0 0 1 2 2v12zM5 12h14M7.5 18v2.5M16.5 18v2.5M8 15h.5M15.5 15h.5M10 7h4",
        "administration" => "M3 9l9-5 9 5zM6 12v5M10 12v5M14 12v5M18 12v5M3 20h18",
        "local-economy" => "M3 10h18l-2 10H5zM7.5 10l3-6M16.5 10l-3-6M10 14v2.5M14 14v2.5",
        "family-youth" => "M5.5 6.5a2.5 2.5 0 1 0 5 0 2.5 2.5 0 1 0-5 0M3 20v-3c0-6.5 10-6.5 10 0v3M16 12a2 2 0 1 0 4 0 2 2 0 1 0-4 0M15.5 20c0-4.5 5.5-4.5 5.5 0",
        "culture-tourism" => "M12 3v18M12 5h6l2.5 2.5L18 10h-6M12 11H6l-2.5 2.5L6 16h6",
        "environment" => "M4 20c2-5 5-8 10-11M7 16C4 8 10 4 20 4c0 10-4 15-13 12z",
        "safety" => "M12 3l8 3v6c0 4.5-3.5 7.5-8 9-4.5-1.5-8-4.5-8-9V6z",
        "data-geo" => "M3 6l6-2 6 2 6-2v14l-6 2-6-2-6 2zM9 4v14M15 6v14",
        "inclusion" => "M4 5h16v11h-9l-4 4v-4H4zM8 9h8M8 12h5",
        "social" => "M3 12a9 9 0 0 1 18 0zM12 12v6.5a2.2 2.2 0 0 1-4.4 0",
        "housing-planning" => "M3 11l9-7 9 7M5.5 9.5V20h13V9.5M10 20v-6h4v6",
        "energy-climate" => "M13 3L5 14h6l-1 7 9-11h-6z",
        "agriculture" => "M12 3l5 6h-2.5l4.5 7H5l4.5-7H7zM12 16v5",
        "infrastructure" => "M4 4h16v6.5H4zM4 13.5h16V20H4zM7.5 7.2h.5M7.5 16.8h.5",
        _ => "M3 12a9 9 0 1 0 18 0 9 9 0 1 0-18 0M15.5 8.5l-2 5-5 2 2-5z",
    }
}
