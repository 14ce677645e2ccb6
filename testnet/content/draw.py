#!/usr/bin/env python3
"""Draws the logos and screenshots of the demo content. Needs Chromium."""

import subprocess
import tempfile
from html import escape
from pathlib import Path

CONTENT = Path(__file__).resolve().parent
INK, SOFT, LINE, WASH = "#1b2433", "#5b667a", "#dde2ea", "#f4f6f9"
ORANGE, GREEN, BLUE = "#c8501e", "#1f7a5a", "#2458b3"

# Pictograms on a grid of 48 units, drawn with a white line.
ICONS = {
    "talk": "M9 12h20v14H18l-5 5v-5H9zM33 20h6v14h-4v5l-5-5h-9v-4",
    "house": "M9 24 24 10l15 14M13 21v17h22V21M21 38V28h6v10",
    "bus": "M13 11h22v24H13zM13 24h22M16 35v3M32 35v3M18 30h1M29 30h1M21 15h6",
    "compass": "M24 9a15 15 0 1 0 .01 0zM30 18l-3 9-9 3 3-9z",
    "laptop": "M13 13h22v17H13zM8 36h32M20 22l3 3 5-6",
    "drop": "M24 8c6 8 11 14 11 20a11 11 0 0 1-22 0c0-6 5-12 11-20zM19 29a5 5 0 0 0 5 5",
    "bulb": "M19 32c0-4-5-6-5-13a10 10 0 0 1 20 0c0 7-5 9-5 13zM20 38h8",
}
LOGOS = {
    "uelzen/heidehelfer": ("talk", ORANGE),
    "coesfeld/raumkauz-software": ("house", GREEN),
    "bernkastel-wittlich/tourenspatz-software": ("bus", BLUE),
    "vorpommern-greifswald/lotsen-handbuch": ("compass", "#27566b"),
    "coesfeld/klickmut-lernmaterial": ("laptop", "#7a3fa0"),
    "potsdam-mittelmark/wasser-lernstationen": ("drop", "#1383a8"),
    "bernkastel-wittlich/werkstattplan": ("bulb", "#a8730a"),
}


def box(x, y, width, height, fill="#fff", radius=10, stroke="none"):
    return f'<rect x="{x}" y="{y}" width="{width}" height="{height}" rx="{radius}" fill="{fill}" stroke="{stroke}"/>'


def text(x, y, words, size=18, fill=INK, weight=400, anchor="start"):
    return f'<text x="{x}" y="{y}" font-size="{size}" fill="{fill}" font-weight="{weight}" text-anchor="{anchor}">{escape(words)}</text>'


def line(path, colour, width):
    return f'<path d="{path}" fill="none" stroke="{colour}" stroke-width="{width}" stroke-linecap="round" stroke-linejoin="round"/>'


def icon(name, x, y, size, colour="#fff"):
    return f'<g transform="translate({x} {y}) scale({size / 48})">{line(ICONS[name], colour, 2.8)}</g>'


def pin(x, y, colour, label):
    return f'<circle cx="{x}" cy="{y}" r="17" fill="{colour}" stroke="#fff" stroke-width="3"/>' + text(x, y + 6, label, 17, "#fff", 700, "middle")


def landscape(route=""):
    """Returns a map of an invented county, in the right part of the window."""
    return (
        box(400, 150, 520, 390, "#eaf1e2", 0)
        + '<path d="M430 190q60-40 120 0t-10 70-110-70zM760 440q70-50 130-10t-30 85-100-75z" fill="#cfe3c0"/>'
        + line("M406 450q110-10 170-90t170-90 168-90", "#b5d6ee", 12)
        + line("M404 300 540 320 660 250 700 154M540 320 610 450 590 536M610 450 790 360 916 380M660 250 790 360", "#fff", 8)
        + route
    )


def window(name, symbol, colour, heading, body):
    return (
        box(0, 0, 960, 600, WASH, 0) + box(0, 0, 960, 68, colour, 0) + icon(symbol, 34, 10, 48)
        + text(92, 43, name, 26, "#fff", 700)
        + "".join(box(x, 29, 64, 10, "#ffffff99", 5) for x in (688, 772, 856))
        + text(40, 122, heading, 30, INK, 700) + body + box(0, 560, 960, 40, INK, 0)
        + text(480, 587, "Illustration für die Demo, kein echtes Bildschirmfoto", 20, "#fff", 400, "middle")
    )


def rows(items, colour):
    return "".join(
        box(40, 150 + 132 * n, 340, 120, stroke=LINE) + pin(78, 210 + 132 * n, colour, str(n + 1))
        + text(112, 204 + 132 * n, title, 21, INK, 700) + text(112, 232 + 132 * n, note, 17, SOFT)
        for n, (title, note) in enumerate(items)
    )


def calendar():
    body = box(40, 150, 880, 386, stroke=LINE)
    for n, day in enumerate(["Montag", "Dienstag", "Mittwoch", "Donnerstag", "Freitag"]):
        body += text(128 + 176 * n, 184, day, 18, SOFT, 700, "middle") + (line(f"M{40 + 176 * n} 151v384", LINE, 1) if n else "")
    for day, y, height, title in [(0, 214, 90, "Krabbelgruppe"), (0, 420, 96, "Chor"), (1, 300, 130, "Nähkurs"), (2, 214, 170, "Coworking"), (3, 390, 126, "Vorstand")]:
        body += box(50 + 176 * day, y, 156, height, "#dcefe6", 8) + text(64 + 176 * day, y + 30, title, 18, GREEN, 700)
    body += box(754, 270, 156, 150, GREEN, 8) + text(768, 300, "Ihre Buchung", 18, "#fff", 700) + text(768, 326, "14 bis 18 Uhr", 17, "#fff")
    return window("Raumkauz", "house", GREEN, "Saal im Dorfgemeinschaftshaus", body + line("M41 200h878", LINE, 1))


def tour():
    items = [("8:10 Kirchplatz", "2 Fahrgäste steigen zu"), ("8:25 Ärztehaus", "1 Fahrgast mit Rollator"), ("8:45 Bahnhof", "Anschluss um 8:56")]
    route = line("M540 320 610 450 790 360 660 250", BLUE, 6)
    route += "".join(pin(x, y, BLUE, str(n + 1)) for n, (x, y) in enumerate([(540, 320), (610, 450), (660, 250)]))
    return window("Tourenspatz", "bus", BLUE, "Fahrten am Dienstag", rows(items, BLUE) + landscape(route))


def render(path, width, height, drawing):
    svg = f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" font-family="Liberation Sans, sans-serif">{drawing}</svg>'
    screenshot(path, width, height, "picture.svg", svg)


def screenshot(path, width, height, name, document):
    (CONTENT / path).parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as folder:
        source = Path(folder, name)
        source.write_text(document)
        options = ["--headless", "--no-sandbox", "--disable-gpu", "--disable-lcd-text", "--hide-scrollbars", f"--window-size={width},{height}", f"--user-data-dir={folder}/profile"]
        subprocess.run(["chromium", *options, f"--screenshot={CONTENT / path}", source.as_uri()], check=True, capture_output=True)


for asset, (symbol, colour) in LOGOS.items():
    render(f"{asset}/logo.png", 192, 192, box(0, 0, 192, 192, colour, 0) + icon(symbol, 12, 12, 168))
for path, draw in {
    "coesfeld/raumkauz-software/belegung.png": calendar,
    "bernkastel-wittlich/tourenspatz-software/fahrten.png": tour,
}.items():
    render(path, 960, 600, draw())

# Heidehelfer really runs, so its picture shows the page that it writes.
page = subprocess.check_output([CONTENT / "uelzen/heidehelfer/heidehelfer.sh", "seite"], text=True)
screenshot("uelzen/heidehelfer/angebote.png", 960, 600, "page.html", page)
