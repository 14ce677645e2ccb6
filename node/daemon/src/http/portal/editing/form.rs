//! Reads a posted form. Text stays in memory and files go to disk, both within limits.

use std::io;
use std::pin::pin;
use std::time::{Duration, Instant};

use axum::body::HttpBody;
use axum::extract::Request;
use bytes::Bytes;
use futures::channel::mpsc::{UnboundedSender, unbounded};
use futures::{FutureExt, StreamExt};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_authoring::editing::{Rejection, Submission, Upload};
use kreisnetz_authoring::proposals::{ReceivedFile, safe_file_name};
use kreisnetz_home::blocking::spawn_blocking;
use multer::{Field, Multipart};
use tokio::runtime::Handle;
use tokio::time::timeout;

use super::single;
use crate::service::Node;

/// Maximum total size of the text fields, including their names.
const TEXT_BYTES_MAX: usize = 512 * 1024;
const FIELDS_MAX: usize = 4_000;
/// Maximum size of a request body. It exceeds the upload limit, so that the text fields after an
/// oversized file can still be read.
const BODY_BYTES_MAX: u64 = 1024 * 1024 * 1024;
/// Maximum number of bytes that the multipart parser may buffer.
const BUFFER_BYTES_MAX: usize = 256 * 1024;
/// Maximum time without receiving a byte.
const STALL_TIMEOUT: Duration = Duration::from_secs(30);
const DURATION_MAX: Duration = Duration::from_hours(1);

type Form = (Submission, Vec<ReceivedFile>);
/// A callback that returns the next chunk of the request body, or `None` at its end.
type Body<'a> = dyn FnMut() -> Result<Option<Bytes>, Rejection> + 'a;
/// A callback that creates the file for an upload. It gets the upload's name and the files already
/// received in the same request.
type Receive<'a> = dyn Fn(&str, &[ReceivedFile]) -> Result<ReceivedFile, Failure> + 'a;

/// Reads the form of `request`. Its files are stored only if it `is_trusted`.
pub(super) async fn read(
    node: &Node,
    request: Request,
    is_trusted: bool,
) -> Result<Form, Rejection> {
    if request.body().size_hint().lower() > BODY_BYTES_MAX {
        return Err(Rejection::Size);
    }
    let media_type = single(request.headers(), "content-type").ok_or(Rejection::Body)?;
    let media_type = media_type.to_owned();
    let node = node.clone();
    let runtime = Handle::current();
    let mut stream = request.into_body().into_data_stream();

    let reading = spawn_blocking(move || {
        let started = Instant::now();
        let mut received = 0;
        let mut body = || {
            let next = runtime.block_on(async { timeout(STALL_TIMEOUT, stream.next()).await });
            let bytes = next.map_err(|_| Rejection::Body)?.transpose();
            let bytes = bytes.map_err(|_| Rejection::Body)?;
            received += bytes.as_ref().map_or(0, |bytes| bytes.len() as u64);
            if received > BODY_BYTES_MAX || started.elapsed() > DURATION_MAX {
                return Err(Rejection::Size);
            }
            Ok(bytes)
        };
        let receive = |name: &str, earlier: &[ReceivedFile]| {
            if is_trusted {
                node.proposals().receive(name, earlier)
            } else {
                Err(ErrorCode::PermissionDenied.into())
            }
        };
        parse(&media_type, &mut body, &receive)
    });
    reading.await.map_err(|_| Rejection::Body)?
}

fn parse(media_type: &str, body: &mut Body<'_>, receive: &Receive<'_>) -> Result<Form, Rejection> {
    let essence = media_type.split(';').next().unwrap_or_default().trim();
    if essence.eq_ignore_ascii_case("application/x-www-form-urlencoded") {
        return Ok((url_encoded(body)?, Vec::new()));
    }

    let boundary = multer::parse_boundary(media_type).map_err(|_| Rejection::Body)?;
    let (sender, receiver) = unbounded();
    let mut parts = Multipart::new(receiver, boundary);
    let mut feeder = Feeder { body, sender };

    let mut form = Form::default();
    let mut text_bytes = 0;
    for _ in 0..FIELDS_MAX {
        let Some(mut field) = feeder.run(parts.next_field())? else {
            return Ok(form);
        };
        let input = field.name().unwrap_or_default().to_owned();
        text_bytes += input.len();

        if let Some(name) = field.file_name().map(str::to_owned) {
            upload(&mut feeder, &mut field, (input, &name), receive, &mut form)?;
        } else {
            let value = read_text(&mut feeder, &mut field, &mut text_bytes)?;
            let (submission, _) = &mut form;
            submission.fields.push((input, value));
        }
        if text_bytes > TEXT_BYTES_MAX {
            break;
        }
    }
    Err(Rejection::Size)
}

fn url_encoded(body: &mut Body<'_>) -> Result<Submission, Rejection> {
    let mut encoded = Vec::new();
    while let Some(bytes) = body()? {
        encoded.extend_from_slice(&bytes);
        if encoded.len() > TEXT_BYTES_MAX {
            return Err(Rejection::Size);
        }
    }

    let pairs = form_urlencoded::parse(&encoded).into_owned();
    let fields: Vec<_> = pairs.take(FIELDS_MAX + 1).collect();
    if fields.len() > FIELDS_MAX {
        return Err(Rejection::Size);
    }
    Ok(Submission {
        fields,
        uploads: Vec::new(),
    })
}

/// Reads a text field and adds its size to `text_bytes`. Stops once that exceeds the limit.
fn read_text(
    feeder: &mut Feeder<'_, '_>,
    field: &mut Field<'_>,
    text_bytes: &mut usize,
) -> Result<String, Rejection> {
    let mut value = Vec::new();
    while *text_bytes <= TEXT_BYTES_MAX
        && let Some(bytes) = feeder.run(field.chunk())?
    {
        *text_bytes += bytes.len();
        value.extend_from_slice(&bytes);
    }
    Ok(String::from_utf8_lossy(&value).into_owned())
}

/// Writes an uploaded file to disk, or records why it was rejected.
fn upload(
    feeder: &mut Feeder<'_, '_>,
    field: &mut Field<'_>,
    (input, name): (String, &str),
    receive: &Receive<'_>,
    (submission, files): &mut Form,
) -> Result<(), Rejection> {
    // A file input without a selection has an empty name.
    let mut file = (!name.is_empty()).then(|| receive(name, files));
    while let Some(bytes) = feeder.run(field.chunk())? {
        if let Some(Ok(open)) = &mut file
            && let Err(refusal) = open.write(&bytes)
        {
            file = Some(Err(refusal));
        }
    }

    let refusal = match file.map(|file| file?.require_content()) {
        None => return Ok(()),
        Some(Ok(file)) => {
            files.push(file);
            None
        }
        Some(Err(refusal)) => Some(refusal),
    };
    submission.uploads.push(Upload {
        input,
        name: safe_file_name(name),
        renamed_from: None,
        refusal,
    });
    Ok(())
}

/// Feeds the request body to the multipart parser one chunk at a time, to bound memory use.
struct Feeder<'a, 'b> {
    body: &'a mut Body<'b>,
    sender: UnboundedSender<io::Result<Bytes>>,
}

impl Feeder<'_, '_> {
    fn run<T>(&mut self, step: impl Future<Output = multer::Result<T>>) -> Result<T, Rejection> {
        let mut step = pin!(step);
        let mut buffered = 0;
        loop {
            if let Some(result) = step.as_mut().now_or_never() {
                return result.map_err(|_| Rejection::Body);
            }
            if buffered > BUFFER_BYTES_MAX || self.sender.is_closed() {
                return Err(Rejection::Body);
            }
            match (self.body)()? {
                Some(bytes) => {
                    buffered += bytes.len();
                    self.sender
                        .unbounded_send(Ok(bytes))
                        .map_err(|_| Rejection::Body)?;
                }
                None => self.sender.close_channel(),
            }
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::iter::{once, repeat, repeat_n};
    use std::sync::Arc;

    use kreisnetz_authoring::proposals::Proposals;
    use kreisnetz_blobs::{BlobStore, Limits};

    use super::*;

    const MULTIPART: &str = "multipart/form-data; boundary=b";
    const END: Bytes = Bytes::from_static(b"\r\n--b--\r\n");
    static FILLING: [u8; 64 * 1024] = [b'x'; 64 * 1024];

    fn part(parameters: &str, content: &str) -> Bytes {
        format!("\r\n--b\r\nContent-Disposition: form-data; {parameters}\r\n\r\n{content}").into()
    }

    fn filling() -> Bytes {
        Bytes::from_static(&FILLING)
    }

    /// Parses `body` as a form. Returns the submission and the number of uploaded files left on
    /// disk.
    fn read(
        media_type: &str,
        mut body: impl Iterator<Item = Bytes>,
    ) -> Result<(Submission, usize), Rejection> {
        let home = tempfile::tempdir().unwrap();
        let limits = Limits {
            free_min: 0,
            ..Limits::default()
        };
        let blobs = BlobStore::open(&home.path().join("blobs"), limits).unwrap();
        let proposals = Proposals::new(home.path(), Arc::new(blobs));
        let receive = |name: &str, earlier: &[ReceivedFile]| proposals.receive(name, earlier);
        let (form, _files) = parse(media_type, &mut || Ok(body.next()), &receive)?;
        let on_disk = std::fs::read_dir(home.path().join("proposals/.incoming"));
        Ok((form, on_disk.map_or(0, Iterator::count)))
    }

    #[test]
    fn oversized_upload_does_not_discard_other_fields() {
        let head = [
            part("name=\"title\"", "Rufbus"),
            part("name=\"none\"; filename=\"\"", ""),
            part("name=\"file\"; filename=\"../../ä.pdf\"", "%PDF"),
            part("name=\"file\"; filename=\"big.iso\"", ""),
        ];
        let body = head.into_iter().chain(repeat_n(filling(), 4097));
        let body = body.chain([part("name=\"summary\"", "Kommt"), END]);
        let (form, on_disk) = read(MULTIPART, body).unwrap();
        let fields = [("title", "Rufbus"), ("summary", "Kommt")];
        assert_eq!(form.fields, fields.map(|(a, b)| (a.into(), b.into())));
        let uploads: Vec<_> = form
            .uploads
            .iter()
            .map(|upload| (upload.name.as_str(), upload.refusal.is_some()))
            .collect();
        assert_eq!(uploads, [("ä.pdf", false), ("big.iso", true)]);
        assert_eq!(on_disk, 1);
    }

    #[test]
    fn parses_form_received_byte_by_byte() {
        let body = [part("name=\"a\"", "1\r\n-"), part("name=\"b\"", ""), END].concat();
        let (form, _) = read(MULTIPART, body.into_iter().map(|byte| vec![byte].into())).unwrap();
        assert_eq!(
            form.fields,
            [("a", "1\r\n-"), ("b", "")].map(|(a, b)| (a.into(), b.into()))
        );
    }

    #[test]
    fn rejects_oversized_or_malformed_forms() {
        use Rejection::{Body, Size};
        let endless = |start: Bytes| once(start).chain(repeat(filling()));
        for (media_type, start, expected) in [
            (MULTIPART, Bytes::new(), Body),
            (MULTIPART, "--b\r\nContent-Disposition: ".into(), Body),
            (MULTIPART, part("name=\"title\"", ""), Size),
            ("application/x-www-form-urlencoded", "a=".into(), Size),
            ("text/plain", Bytes::new(), Body),
        ] {
            assert_eq!(read(media_type, endless(start)).err(), Some(expected));
        }
        assert_eq!(
            read(MULTIPART, repeat(part("name=\"\"", ""))).err(),
            Some(Size)
        );
        let truncated = once(part("name=\"file\"; filename=\"a.pdf\"", "%PDF"));
        assert_eq!(read(MULTIPART, truncated).err(), Some(Body));
    }
}
