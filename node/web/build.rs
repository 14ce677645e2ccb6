//! Projects and simplifies the borders of the counties into SVG paths: one map of Germany, and a
//! finer one of each Land. The input is TopoJSON, in which neighbours share their arcs.

#![allow(clippy::disallowed_methods, reason = "reads only the source tree")]

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::path::Path;
use std::{env, fs};

use serde_json::{Value, from_value};

const SOURCE: &str = "data/counties.topojson";
/// Maximum width and height of a map, in pixels.
const FRAME: Point = [500.0, 680.0];
/// Width of a degree of longitude relative to a degree of latitude, at 51° north.
const ASPECT: f64 = 0.629;

type Point = [f64; 2];
/// A closed outline, as a list of arc indices. A negative index `!n` means arc `n` in reverse.
type Ring = Vec<i32>;

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed={SOURCE}");
    let mut topology: Value = serde_json::from_str(&fs::read_to_string(SOURCE)?)?;

    // TopoJSON stores each point of an arc as a step from the one before.
    let scale: Point = from_value(topology["transform"]["scale"].take())?;
    let mut arcs: Vec<Vec<Point>> = from_value(topology["arcs"].take())?;
    for arc in &mut arcs {
        let mut at = [0.0; 2];
        for step in arc {
            at = [at[0] + step[0], at[1] + step[1]];
            *step = [at[0] * scale[0] * ASPECT, -at[1] * scale[1]];
        }
    }

    let mut counties: BTreeMap<String, Vec<Ring>> = BTreeMap::new();
    for mut county in from_value::<Vec<Value>>(topology["objects"]["data"]["geometries"].take())? {
        let rings = if county["type"] == "Polygon" {
            from_value(county["arcs"].take())?
        } else {
            from_value::<Vec<Vec<Ring>>>(county["arcs"].take())?.concat()
        };
        counties.insert(from_value(county["id"].take())?, rings);
    }

    let laender: BTreeSet<&str> = counties.keys().map(|ags| &ags[..2]).chain([""]).collect();
    let maps: Vec<_> = laender
        .into_iter()
        .map(|land| map(land, &counties, &arcs))
        .collect();
    Ok(fs::write(
        Path::new(&env::var("OUT_DIR")?).join("maps.rs"),
        format!("[{}]", maps.join(",\n")),
    )?)
}

/// Generates the Rust source for a federal state's map. An empty `land` selects all of Germany.
fn map(land: &str, counties: &BTreeMap<String, Vec<Ring>>, arcs: &[Vec<Point>]) -> String {
    let counties: Vec<_> = counties
        .iter()
        .filter(|(ags, _)| ags.starts_with(land))
        .collect();

    // The Länder on the sides of each arc. An arc at the edge of the map has only one side.
    let mut sides: BTreeMap<usize, Vec<&str>> = BTreeMap::new();
    for (ags, rings) in &counties {
        for arc in rings.iter().flatten() {
            sides.entry(arc_index(*arc)).or_default().push(&ags[..2]);
        }
    }

    let (min, size) = bounds(sides.keys().flat_map(|arc| &arcs[*arc]));
    let zoom = (FRAME[0] / size[0]).min(FRAME[1] / size[1]);
    let tolerance = if land.is_empty() { 1.9 } else { 0.7 };
    let project_arc = |arc: i32| {
        let points = arcs[arc_index(arc)]
            .iter()
            .map(|point| [0, 1].map(|axis| ((point[axis] - min[axis]) * zoom).round()));
        let mut points = simplify(&points.collect::<Vec<_>>(), tolerance);
        if arc < 0 {
            points.reverse();
        }
        points
    };

    let outer = sides
        .iter()
        .filter(|(_, laender)| laender.get(1) != laender.first());
    let borders: String = outer
        .map(|(arc, _)| path(&project_arc(*arc as i32)))
        .collect();

    let edge = counties
        .iter()
        .flat_map(|(_, rings)| rings.iter().flatten())
        .filter(|arc| sides[&arc_index(**arc)].len() == 1);
    let silhouette = closed_path(edge.map(|arc| project_arc(*arc)).collect());

    let shapes = counties.iter().map(|(ags, rings)| {
        let rings: Vec<Vec<Point>> = rings
            .iter()
            .map(|ring| ring.iter().flat_map(|arc| project_arc(*arc)).collect())
            .collect();
        let (min, size) = bounds(
            rings
                .iter()
                .max_by_key(|ring| ring.len())
                .into_iter()
                .flatten(),
        );
        let [x, y] = [0, 1].map(|axis| (min[axis] + size[axis] / 2.0).round());
        let path: String = rings.iter().map(|ring| path(&ring[1..]) + "z").collect();
        let ([left, top], [width, height]) = bounds(rings.iter().flatten());
        format!("Shape {{ ags: {ags:?}, x: {x}, y: {y}, path: {path:?}, view_box: \"{left} {top} {width} {height}\" }},\n")
    });
    let shapes: String = shapes.collect();
    let [width, height] = size.map(|length| (length * zoom).ceil());
    format!(
        "Geometry {{ land: {land:?}, width: {width}, height: {height}, borders: {borders:?}, silhouette: {silhouette:?}, shapes: &[{shapes}] }}"
    )
}

/// Joins directed `lines` end to start, and returns the rings that they form.
fn closed_path(mut lines: Vec<Vec<Point>>) -> String {
    let mut rings = String::new();
    while let Some(mut ring) = lines.pop() {
        while let Some(next) = lines.iter().position(|line| line.first() == ring.last()) {
            ring.extend(lines.swap_remove(next));
        }
        rings += &(path(&ring) + "z");
    }
    rings
}

fn arc_index(arc: i32) -> usize {
    arc.max(!arc) as usize
}

/// Returns the top-left corner and size of the bounding box.
fn bounds<'a>(points: impl Iterator<Item = &'a Point> + Clone) -> (Point, Point) {
    let coordinates = |axis: usize| points.clone().map(move |point| point[axis]);
    let min = [0, 1].map(|axis| coordinates(axis).fold(f64::MAX, f64::min));
    (
        min,
        [0, 1].map(|axis| coordinates(axis).fold(f64::MIN, f64::max) - min[axis]),
    )
}

/// Simplifies a line with the Douglas-Peucker algorithm (1973), keeping its endpoints.
fn simplify(points: &[Point], tolerance: f64) -> Vec<Point> {
    let [first, .., last] = *points else {
        return points.to_vec();
    };
    let [dx, dy] = [last[0] - first[0], last[1] - first[1]];
    let distance = |at: &usize| {
        let [x, y] = [points[*at][0] - first[0], points[*at][1] - first[1]];
        if first == last {
            x.hypot(y)
        } else {
            (x * dy - y * dx).abs() / dx.hypot(dy)
        }
    };
    let farthest = (1..points.len() - 1).max_by(|a, b| distance(a).total_cmp(&distance(b)));
    // Closed arcs are small cities or islands, which must not disappear.
    let tolerance = if first == last {
        tolerance / 2.0
    } else {
        tolerance
    };
    match farthest.filter(|at| distance(at) > tolerance) {
        Some(at) => [
            &simplify(&points[..=at], tolerance),
            &simplify(&points[at..], tolerance)[1..],
        ]
        .concat(),
        None => vec![first, last],
    }
}

fn path(points: &[Point]) -> String {
    let steps = points.windows(2).filter(|pair| pair[0] != pair[1]);
    let steps: Vec<_> = steps
        .map(|pair| format!("{} {}", pair[1][0] - pair[0][0], pair[1][1] - pair[0][1]))
        .collect();
    let [x, y] = points[0];
    format!("M{x} {y}l{}", steps.join(" "))
        .trim_end_matches('l')
        .replace(" -", "-")
}
