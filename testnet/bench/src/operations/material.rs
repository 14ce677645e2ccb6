//! What the counties of a scene publish.

use std::fs;
use std::path::Path;

use crate::entries::Random;
use crate::git::git_in;
use crate::memory::timed;

/// Writes a PDF of one page, whose text depends on `number`. Returns its path.
pub(super) fn pdf(folder: &Path, number: usize) -> anyhow::Result<String> {
    let mut random = Random(number as u64 + 1);
    let lines: String = (0..40)
        .map(|_| format!("({}) '\n", random.text(80)))
        .collect();
    let text = format!("BT /F 10 Tf 14 TL 50 800 Td\n{lines}ET");
    let objects = [
        "<</Type/Catalog/Pages 2 0 R>>".to_owned(),
        "<</Type/Pages/Kids[3 0 R]/Count 1>>".to_owned(),
        "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>>>".to_owned(),
        format!("<</Length {}>>\nstream\n{text}\nendstream", text.len()),
        "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>".to_owned(),
    ];

    let mut file = "%PDF-1.4\n".to_owned();
    let mut offsets = "0000000000 65535 f \n".to_owned();
    for (id, object) in (1..).zip(objects) {
        offsets += &format!("{:010} 00000 n \n", file.len());
        file += &format!("{id} 0 obj\n{object}\nendobj\n");
    }
    let start = file.len();
    file += &format!(
        "xref\n0 6\n{offsets}trailer\n<</Size 6/Root 1 0 R>>\nstartxref\n{start}\n%%EOF\n"
    );

    fs::create_dir_all(folder)?;
    let name = random.text(24).replace(' ', "-").replace('.', "");
    let path = folder.join(format!("{name}.pdf"));
    fs::write(&path, file)?;
    Ok(path.display().to_string())
}

/// Commits a program of `files` files. Each `version` changes one file in a hundred.
pub(super) fn checkout(folder: &Path, files: usize, version: u64) -> anyhow::Result<()> {
    for number in 0..files {
        let changes = if number % 100 == 0 { version } else { 0 };
        let path = folder.join(format!("src/part{}/file{number}.py", number / 50));
        let text = Random(changes << 32 | (number as u64 + 1)).text(6_000);
        if fs::read(&path).ok().as_deref() != Some(text.as_bytes()) {
            fs::create_dir_all(path.parent().unwrap_or(folder))?;
            fs::write(path, text)?;
        }
    }
    let tag = format!("v{version}.0.0");
    for words in [
        &["init", "-q"][..],
        &["add", "-A"],
        &["commit", "-qm", "release"],
        &["tag", &tag],
    ] {
        timed(git_in(folder, words))?;
    }
    Ok(())
}

/// Writes the draft of a program for one task. `more` has further fields.
pub(super) fn draft(folder: &Path, slug: &str, more: &str) -> anyhow::Result<()> {
    let title = format!("Programm {slug}");
    let text = format!(
        "kind = 'asset'\ntype = 'software'\ntitle = '{title}'\nsummary = 'Ein Programm für den Rufbus.'\n\
         tasks = ['rufbus']\nlicence = 'MIT'\nstate = 'operation'\nprivacy = 'none'\n\
         maintenance = {{ type = 'internal' }}\n{more}\n"
    );
    fs::create_dir_all(folder)?;
    Ok(fs::write(folder.join(format!("{slug}.toml")), text)?)
}
