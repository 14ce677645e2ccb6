//! Finds the pictures that a `publiccode.yml` names among the files beside it.

use file_format::FileFormat;
use kreisnetz_entries::path::SafePath;
use percent_encoding::percent_decode_str;
use url::Url;

/// Image formats that browsers can display.
const FORMATS: [FileFormat; 6] = [
    FileFormat::Av1ImageFileFormat,
    FileFormat::GraphicsInterchangeFormat,
    FileFormat::JointPhotographicExpertsGroup,
    FileFormat::PortableNetworkGraphics,
    FileFormat::ScalableVectorGraphics,
    FileFormat::Webp,
];
/// What GitHub, GitLab and Forgejo put between the repository and the branch in the address of a file.
const FORGE_STEPS: [&str; 10] = [
    "-", "blob", "branch", "commit", "heads", "raw", "refs", "src", "tag", "tags",
];

/// Returns the format of the file at a path, if there is such a file.
pub(crate) type FormatOf<'a> = &'a dyn Fn(&str) -> Option<FileFormat>;

pub(super) struct Folder<'a> {
    /// The web address that the file gives for its repository.
    pub(super) repository: &'a str,
    pub(super) format_of: FormatOf<'a>,
}

impl Folder<'_> {
    /// Returns the path of the visible picture that `text` names. The file could name any other as its logo.
    pub(super) fn picture(&self, text: &str) -> Option<SafePath> {
        let path = SafePath::parse_lenient(self.path_at(text).as_deref().unwrap_or(text)).ok()?;
        let is_hidden = path.parts().any(|part| part.starts_with('.'));
        let format = (self.format_of)(path.as_str())?;
        (!is_hidden && FORMATS.contains(&format)).then_some(path)
    }

    /// Returns the path of the file at `address`, if that points into this repository.
    fn path_at(&self, address: &str) -> Option<String> {
        let repository = Url::parse(self.repository).ok()?;
        let address = Url::parse(address).ok()?;
        let host = match address.host_str()? {
            "raw.githubusercontent.com" => "github.com",
            host => host,
        };
        let name = repository
            .path()
            .trim_end_matches('/')
            .trim_end_matches(".git");
        let (start, rest) = address.path().split_at_checked(name.len())?;
        if repository.host_str() != Some(host) || !start.eq_ignore_ascii_case(name) {
            return None;
        }

        let steps = rest.strip_prefix('/')?.split('/');
        let branch_and_path = steps.skip_while(|step| FORGE_STEPS.contains(step));
        let path = branch_and_path.skip(1).collect::<Vec<_>>().join("/");
        Some(percent_decode_str(&path).decode_utf8().ok()?.into_owned())
    }
}
