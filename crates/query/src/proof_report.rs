//! Reports on proof files: what a valid one proves, or why it is invalid.
//!
//! Verification itself is in `kreisnetz-catalog`. This module needs neither a node nor a home.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    CheckDigitsMatch, Claim, ProofContents, ProofHead, ProofPublisher, ProofRejection, ProofState,
    ProofWitness, PublisherKind, UntrustedText, VerifiedFile,
};
use kreisnetz_catalog::{
    Content, Proof, ProofError, ProofReport, ProvenClaim, ProvenPublisher, ProvenWitness,
};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::naming;
use kreisnetz_identity::Class;

use kreisnetz_home::system::clock::moment_of;

/// Number of check digits, which serve as the fingerprint of a publisher.
const CHECK_DIGITS: usize = 32;

/// Parses user-entered check digits: 32 digits, ignoring whitespace.
///
/// # Errors
///
/// `usage`.
pub fn parse_digits(text: &str) -> Result<String, Failure> {
    let digits: String = text
        .chars()
        .filter(|character| !character.is_whitespace())
        .collect();
    if digits.len() == CHECK_DIGITS && digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return Ok(digits);
    }
    Err(Failure::new(ErrorCode::Usage)
        .detail("value")
        .with("flag", "--digits")
        .with("value", text))
}

/// Verifies one proof file. An invalid proof is reported in the returned value.
#[must_use]
pub fn verify(file: &str, bytes: &[u8], digits: Option<&str>, lang: &str) -> VerifiedFile {
    let item = |state, fault, digits, contents| VerifiedFile {
        file: file.to_owned(),
        state,
        fault,
        digits,
        shown: contents,
    };
    let report = match Proof::verify(bytes, None) {
        Ok(report) => report,
        Err(error) => {
            return item(
                ProofState::Invalid,
                Some(rejection(&error)),
                CheckDigitsMatch::Unchecked,
                None,
            );
        }
    };
    let digits_match = compare_digits(&report, digits);
    let contents = Some(summarize(&report, lang));
    if digits_match == CheckDigitsMatch::Different {
        return item(
            ProofState::Invalid,
            Some(digits_mismatch()),
            digits_match,
            contents,
        );
    }
    let state = if report.contradictions.is_empty() {
        ProofState::Valid
    } else {
        ProofState::Contradicted
    };
    item(state, None, digits_match, contents)
}

fn compare_digits(report: &ProofReport, digits: Option<&str>) -> CheckDigitsMatch {
    let actual: String = report
        .publisher
        .id
        .check_digits()
        .to_string()
        .split(' ')
        .collect();
    match digits {
        None => CheckDigitsMatch::Unchecked,
        Some(digits) if digits == actual => CheckDigitsMatch::Same,
        Some(_) => CheckDigitsMatch::Different,
    }
}

/// Summarises a verified proof for output.
#[must_use]
pub fn summarize(report: &ProofReport, lang: &str) -> ProofContents {
    let publisher = publisher(&report.publisher);
    let (claim, leaf, bytes) = match &report.claim {
        ProvenClaim::Entry { leaf, bytes } => (Claim::Entry, Some(leaf), Some(bytes)),
        ProvenClaim::Withdrawn { leaf } => (Claim::Withdrawn, Some(leaf), None),
        ProvenClaim::Absent => (Claim::Absent, None, None),
    };
    let entry = bytes.and_then(|bytes| Entry::parse(bytes).ok());
    let entry = entry.as_ref();
    let reason = match leaf.map(|leaf| leaf.content()) {
        Some(Content::Withdrawn { reason }) => Some(reason.clone()),
        _ => None,
    };
    ProofContents {
        claim,
        reference: format!("{}/{}", publisher.slug, report.slug),
        kind: leaf.map(|leaf| leaf.kind().to_owned()),
        // The title of a `county` entry is self-declared and unverified.
        title: entry
            .filter(|entry| entry.county().is_none())
            .and_then(|entry| entry.title()?.best(lang))
            .map(|(_, title)| title.into()),
        version: entry
            .and_then(|entry| entry.content_version())
            .map(UntrustedText::from),
        rev: leaf.map(|leaf| leaf.rev()),
        digest: leaf
            .and_then(|leaf| leaf.entry())
            .map(|(digest, _)| digest.to_string()),
        reason,
        publisher,
        network: report.network.to_string(),
        signed: head(report),
        witnesses: report.witnesses.iter().map(witness).collect(),
        witnessed_since: report.witnessed_since().map(moment_of),
        contradicted_by: report.contradictions.iter().map(witness).collect(),
    }
}

fn head(report: &ProofReport) -> ProofHead {
    let head = &report.head;
    ProofHead {
        epoch: head.epoch,
        seq: head.seq,
        head: head.digest().to_string(),
        root: head.root.to_string(),
        issued: moment_of(head.issued),
        superseded: false,
    }
}

fn witness(witness: &ProvenWitness) -> ProofWitness {
    let position = witness.position;
    let (publisher, issued) = (publisher(&witness.publisher), moment_of(witness.issued));
    ProofWitness {
        publisher,
        issued,
        key_epoch: witness.epoch,
        superseded: false,
        epoch: position.epoch,
        seq: position.seq,
    }
}

fn publisher(proven: &ProvenPublisher) -> ProofPublisher {
    let claim = naming::Claim {
        class: proven.class,
        ags: proven.ags,
        name: &proven.name,
    };
    ProofPublisher {
        id: proven.id.to_string(),
        ags: proven.ags.map(|ags| ags.to_string()),
        slug: claim.slug(&proven.id),
        name: claim.name().into(),
        kind: match proven.class {
            Class::County => PublisherKind::County,
            Class::Municipality => PublisherKind::Municipality,
            Class::Partner => PublisherKind::Partner,
        },
        check_digits: proven.id.check_digits().to_string(),
    }
}

/// Converts a proof verification error to its API form.
#[must_use]
pub fn rejection(error: &ProofError) -> ProofRejection {
    let (slug, part) = match error {
        ProofError::TooLarge => (ErrorCode::EncodingInvalid, "too_large"),
        ProofError::Malformed(_) => (ErrorCode::EncodingInvalid, "form"),
        ProofError::UnknownVersion(_) => (ErrorCode::ProofInvalid, "version"),
        ProofError::WrongNetwork => (ErrorCode::ProofInvalid, "network"),
        ProofError::Identity(_) => (ErrorCode::ProofInvalid, "identity"),
        ProofError::Head(_) => (ErrorCode::ProofInvalid, "head"),
        ProofError::Refused(_) => (ErrorCode::SignatureInvalid, "signature"),
        ProofError::Leaf => (ErrorCode::ProofInvalid, "leaf"),
        ProofError::Path => (ErrorCode::ProofInvalid, "path"),
        ProofError::Entry => (ErrorCode::HashMismatch, "entry"),
        ProofError::Neighbours => (ErrorCode::ProofInvalid, "neighbours"),
        ProofError::Witness { .. }
        | ProofError::WitnessIdentity { .. }
        | ProofError::UnexpectedWitness(_) => (ErrorCode::ProofInvalid, "witness"),
    };
    ProofRejection {
        slug: slug.to_string(),
        part: part.to_owned(),
        message: error.to_string(),
    }
}

fn digits_mismatch() -> ProofRejection {
    ProofRejection {
        slug: ErrorCode::ProofInvalid.to_string(),
        part: "digits".to_owned(),
        message: "the check digits given are not those of the publisher".to_owned(),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn parses_check_digits() {
        let digits = "4821 0937 5520 1184 7702 3361 9048 2275";
        assert_eq!(
            parse_digits(digits).unwrap(),
            "48210937552011847702336190482275"
        );
        assert_eq!(
            parse_digits(&digits.replace(' ', "")).unwrap(),
            "48210937552011847702336190482275"
        );
        for invalid in [
            "",
            "4821",
            &format!("{digits} 1"),
            &digits.replace('4', "x"),
        ] {
            assert_eq!(
                parse_digits(invalid).unwrap_err().code(),
                ErrorCode::Usage,
                "{invalid}"
            );
        }
    }

    #[test]
    fn junk_is_rejected_as_malformed() {
        let item = verify("x", b"junk", None, "en");
        assert_eq!(
            (item.state, item.fault.unwrap().part.as_str()),
            (ProofState::Invalid, "form")
        );
    }
}
