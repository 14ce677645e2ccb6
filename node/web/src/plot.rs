//! Lays out a scatter plot of yearly prices against inhabitants.
//!
//! Horizontal positions are in per cent and vertical ones in pixels, so one drawing fits every width.

use std::collections::BTreeSet;

/// Minimum number of prices in a plot.
pub(crate) const POINTS_MIN: usize = 3;
/// Number of different marks. With more products, all dots are alike.
pub(crate) const MARKS: usize = 3;
/// Number of points from which on dots are small and translucent, and have no labels.
const CROWDED: usize = 40;
/// The share of the points that the horizontal axis of a crowded plot reaches at least.
const CROWDED_SHOWN_PERCENT: usize = 95;
/// Maximum number of steps on an axis.
const STEPS_MAX: u64 = 5;
/// The vertical positions of the highest grid line and of the axis, in pixels.
const TOP: f64 = 30.0;
const BOTTOM: f64 = 334.0;
/// The smallest widths of the plot on a wide and a narrow screen, each with the width of a letter.
const LAYOUTS: [(&str, f64, f64); 2] = [("wide", 530.0, 7.6), ("narrow", 225.0, 6.6)];
/// Half the size of a dot, and half the height of a label.
const RADIUS: f64 = 8.0;
/// The places that are tried for a label: right, left, above, below.
const PLACES: [(i8, i8, &str); 4] = [
    (12, 4, "start"),
    (-12, 4, "end"),
    (0, -13, "middle"),
    (0, 22, "middle"),
];

pub(crate) struct Point {
    pub(crate) name: String,
    pub(crate) inhabitants: u64,
    pub(crate) cents: u64,
    /// Which of the [`MARKS`] it has.
    pub(crate) mark: usize,
}

pub(crate) struct Plot {
    /// Amounts in cents, with their vertical positions.
    pub(crate) rows: Vec<(u64, f64)>,
    /// Numbers of inhabitants, with their horizontal positions.
    pub(crate) columns: Vec<(u64, f64)>,
    /// The inhabitants of the reader's county, with their horizontal position.
    pub(crate) here: Option<(u64, f64)>,
    pub(crate) dots: Vec<Dot>,
    pub(crate) is_crowded: bool,
    /// Number of points that lie beyond the horizontal axis.
    pub(crate) omitted: usize,
}

pub(crate) struct Dot {
    pub(crate) x: f64,
    pub(crate) y: f64,
    pub(crate) mark: usize,
    pub(crate) name: String,
    pub(crate) labels: Vec<Label>,
    /// Whether it lies on an earlier dot, which must stay visible.
    pub(crate) is_stacked: bool,
}

/// The place of a dot's name in one of the [`LAYOUTS`].
pub(crate) struct Label {
    pub(crate) class: &'static str,
    pub(crate) dx: i8,
    pub(crate) dy: i8,
    pub(crate) anchor: &'static str,
}

/// An axis from zero to a round number.
struct Axis {
    step: u64,
    steps: u64,
}

impl Axis {
    /// Returns the finest axis that reaches `highest`, in steps of at least 100.
    fn reaching(highest: u64) -> Self {
        let mut steps =
            (2..19).flat_map(|exponent| [1, 2, 5].map(|digit| digit * 10u64.pow(exponent)));
        let step = steps
            .find(|step| highest.div_ceil(*step) <= STEPS_MAX)
            .unwrap_or(u64::MAX);
        Self {
            step,
            steps: highest.div_ceil(step).max(1),
        }
    }

    fn fraction(&self, value: u64) -> f64 {
        value as f64 / (self.step as f64 * self.steps as f64)
    }

    fn ticks(&self) -> impl Iterator<Item = u64> {
        (0..=self.steps).map(|index| self.step.saturating_mul(index))
    }
}

/// A horizontal strip of the height of a label, in pixels.
struct Strip {
    left: f64,
    right: f64,
    middle: f64,
}

impl Strip {
    fn overlaps(&self, other: &Self) -> bool {
        self.left < other.right
            && other.left < self.right
            && (self.middle - other.middle).abs() < 2.0 * RADIUS
    }
}

impl Plot {
    /// Returns `None` if there are too few points. `own_size` is the inhabitants of the reader's county.
    pub(crate) fn new(mut points: Vec<Point>, own_size: Option<u64>) -> Option<Self> {
        if points.len() < POINTS_MIN {
            return None;
        }
        let is_crowded = points.len() >= CROWDED;
        let mut counts: Vec<_> = points.iter().map(|point| point.inhabitants).collect();
        counts.sort_unstable();
        let total = counts.len();
        if is_crowded {
            // One city of millions would squeeze all counties against the axis.
            counts.truncate(total * CROWDED_SHOWN_PERCENT / 100);
        }
        let sizes = Axis::reaching(counts.into_iter().chain(own_size).max()?);
        points.retain(|point| sizes.fraction(point.inhabitants) <= 1.0);
        let omitted = total - points.len();

        let prices = Axis::reaching(points.iter().map(|point| point.cents).max()?);
        let x = |inhabitants| (sizes.fraction(inhabitants) * 1000.0).round() / 10.0;
        let y = |cents| (BOTTOM - prices.fraction(cents) * (BOTTOM - TOP)).round();

        let mut places = BTreeSet::new();
        let dots = points.into_iter().map(|point| Dot {
            is_stacked: !places.insert((point.inhabitants, point.cents)),
            x: x(point.inhabitants),
            y: y(point.cents),
            mark: point.mark,
            name: point.name,
            labels: Vec::new(),
        });
        let mut dots: Vec<Dot> = dots.collect();
        let here = own_size.map(|count| (count, x(count)));
        if !is_crowded {
            for layout in LAYOUTS {
                place_labels(&mut dots, own_size.map(x), layout);
            }
        }

        Some(Self {
            rows: prices.ticks().map(|cents| (cents, y(cents))).collect(),
            columns: sizes.ticks().map(|count| (count, x(count))).collect(),
            here,
            dots,
            is_crowded,
            omitted,
        })
    }
}

/// Gives each dot a label in the first free place, or none. `line_x` is the position of the
/// line that marks the reader's county.
fn place_labels(
    dots: &mut [Dot],
    line_x: Option<f64>,
    (class, width, letter_width): (&'static str, f64, f64),
) {
    let centre = |dot: &Dot| dot.x / 100.0 * width;
    let marks = dots.iter().map(|dot| Strip {
        left: centre(dot) - RADIUS,
        right: centre(dot) + RADIUS,
        middle: dot.y,
    });
    let mut taken: Vec<Strip> = marks.collect();

    for dot in dots.iter_mut().filter(|dot| !dot.is_stacked) {
        let length = dot.name.chars().count() as f64 * letter_width;
        for (dx, dy, anchor) in PLACES {
            let before_anchor = match anchor {
                "start" => 0.0,
                "middle" => length / 2.0,
                _ => length,
            };
            let left = centre(dot) + f64::from(dx) - before_anchor;
            // The baseline of a text lies below its middle.
            let strip = Strip {
                left,
                right: left + length,
                middle: dot.y + f64::from(dy) - RADIUS / 2.0,
            };
            let is_inside = strip.left >= 0.0
                && strip.right <= width
                && (TOP - RADIUS..=BOTTOM).contains(&strip.middle);
            let crosses_line =
                line_x.is_some_and(|x| (strip.left..strip.right).contains(&(x / 100.0 * width)));
            if is_inside && !crosses_line && !taken.iter().any(|other| other.overlaps(&strip)) {
                taken.push(strip);
                dot.labels.push(Label {
                    class,
                    dx,
                    dy,
                    anchor,
                });
                break;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plot(count: u64, spacing: u64) -> Option<Plot> {
        let points = (0..count).map(|index| Point {
            name: "Uelzen".to_owned(),
            inhabitants: 90_000 + index * spacing,
            cents: 450_000 + index * spacing,
            mark: 0,
        });
        Plot::new(points.collect(), Some(240_000))
    }

    #[test]
    fn axes_start_at_zero_and_include_our_size() {
        assert!(plot(2, 9).is_none());
        let plot = plot(3, 9).unwrap();
        assert_eq!((plot.columns[0], plot.rows[0]), ((0, 0.0), (0, BOTTOM)));
        assert_eq!(plot.here, Some((240_000, 96.0)));
    }

    #[test]
    fn label_without_a_free_place_is_omitted() {
        let dots = plot(6, 1).unwrap().dots;
        let anchors: Vec<_> = dots
            .iter()
            .filter_map(|dot| Some(dot.labels.first()?.anchor))
            .collect();
        assert_eq!(anchors, ["start", "end", "middle", "middle"]);
    }

    #[test]
    fn label_avoids_our_line() {
        let points = [90_000, 150_000, 240_000].map(|inhabitants| Point {
            name: "Uelzen".to_owned(),
            inhabitants,
            cents: inhabitants,
            mark: 0,
        });
        let plot = Plot::new(points.into(), Some(105_000)).unwrap();
        assert_eq!(plot.dots[0].labels[0].anchor, "end");
    }

    #[test]
    fn one_large_city_does_not_stretch_a_crowded_plot() {
        let sizes = (0..299)
            .map(|index| 50_000 + index * 1_000)
            .chain([3_700_000]);
        let points = sizes.map(|inhabitants| Point {
            name: String::new(),
            inhabitants,
            cents: 450_000,
            mark: 0,
        });
        let plot = Plot::new(points.collect(), None).unwrap();
        assert_eq!(plot.columns.last(), Some(&(400_000, 100.0)));
        assert_eq!(plot.omitted, 1);
    }

    #[test]
    fn crowded_plot_has_only_dots() {
        for dot in plot(300, 9_000).unwrap().dots {
            assert!(dot.labels.is_empty() && dot.x <= 100.0 && dot.y >= TOP);
        }
    }
}
