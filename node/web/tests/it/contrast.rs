//! Checks the style sheet's colours against WCAG 2.2, 1.4.3 (text) and 1.4.11 (graphics).

const SHEET: &str = include_str!("../../static/app.css");

/// Foreground colours, their backgrounds, and the minimum contrast ratio.
const PAIRS: [(&str, &str, f64); 4] = [
    (
        "ink soft link good bad",
        "paper wash tint warn-tint bad-tint",
        4.5,
    ),
    ("edge way", "paper", 3.0),
    ("warn", "paper warn-tint", 3.0),
    ("ink link", "land", 3.0),
];

#[test]
fn light_and_dark_themes_meet_wcag_contrast() {
    let (light, dark) = SHEET.split_once("prefers-color-scheme: dark").unwrap();
    for (scheme, rules) in [("light", light), ("dark", dark)] {
        for (foregrounds, backgrounds, minimum) in PAIRS {
            for foreground in foregrounds.split(' ') {
                for background in backgrounds.split(' ') {
                    let [a, b] =
                        [foreground, background].map(|token| luminance(rules, token) + 0.05);
                    let contrast = a.max(b) / a.min(b);
                    assert!(
                        contrast >= minimum,
                        "{scheme}: {foreground} on {background} has {contrast:.2}"
                    );
                }
            }
        }
    }
}

fn luminance(rules: &str, token: &str) -> f64 {
    let (_, colour) = rules.split_once(&format!("--{token}: #")).unwrap();
    let linear = hex::decode(&colour[..6])
        .unwrap()
        .into_iter()
        .map(|channel| match f64::from(channel) / 255.0 {
            low @ ..=0.04045 => low / 12.92,
            high => ((high + 0.055) / 1.055).powf(2.4),
        });
    linear
        .zip([0.2126, 0.7152, 0.0722])
        .map(|(channel, weight)| channel * weight)
        .sum()
}
