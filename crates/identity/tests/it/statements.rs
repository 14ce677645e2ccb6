use std::sync::Arc;

use kreisnetz_identity::{
    Class, DELEGATION_BYTES_MAX, DelegationError, Identity, IdentityError, NetworkId,
    ROOT_KEYS_MAX, SecretKey, Signer, Timestamp, cose, next_epoch,
};
use proptest::prelude::*;

const SIGNING: u8 = 7;

pub(crate) fn network() -> NetworkId {
    NetworkId::derive("kreisnetz", &[0x42; 16])
}

fn key(seed: u8) -> SecretKey {
    SecretKey::from_seed(&[seed; 32])
}

fn with_keys<T>(seeds: &[u8], use_keys: impl FnOnce(&[&SecretKey]) -> T) -> T {
    let keys: Vec<SecretKey> = seeds.iter().copied().map(key).collect();
    let keys: Vec<_> = keys.iter().collect();
    use_keys(&keys)
}

fn create(roots: &[u8], threshold: usize) -> Result<Identity, IdentityError> {
    let ags = "03360".parse().ok();
    let name = "Landkreis Uelzen";
    with_keys(roots, |keys| {
        Identity::create(network(), Class::County, ags, name, keys, threshold)
    })
}

pub(crate) fn uelzen(roots: &[u8], threshold: usize) -> Signer {
    let identity = Arc::new(create(roots, threshold).unwrap());
    with_keys(roots, |keys| {
        Signer::delegate(identity, keys, key(SIGNING), 1)
    })
    .unwrap()
}

/// Re-signs the delegation of `signer` with keys derived from `seeds`, and verifies the result.
fn resigned(signer: &Signer, seeds: &[u8]) -> Result<(), DelegationError> {
    let bytes = with_keys(seeds, |keys| cose::sign(signer.delegation().claims(), keys));
    Signer::new(signer.identity().clone(), &bytes, key(SIGNING)).map(drop)
}

#[test]
fn signature_threshold_requires_majority_of_root_keys() {
    for (roots, threshold) in [(&[1][..], 0), (&[1], 2), (&[1, 2], 1), (&[1, 2, 3], 1)] {
        assert_eq!(
            create(roots, threshold),
            Err(IdentityError::InvalidField("threshold"))
        );
    }
}

#[test]
fn rejects_missing_duplicate_or_excess_root_keys() {
    for roots in [&[][..], &[1, 1], &[1, 2, 3, 4, 5, 6]] {
        assert_eq!(
            create(roots, roots.len()),
            Err(IdentityError::InvalidField("keys"))
        );
    }
}

#[test]
fn rejects_invalid_ags_or_name() {
    let create = |class, ags: &str, name| {
        Identity::create(network(), class, ags.parse().ok(), name, &[&key(1)], 1).err()
    };
    let bounds = |field| Some(IdentityError::InvalidField(field));
    assert_eq!(create(Class::County, "", "Uelzen"), bounds("ags"));
    assert_eq!(create(Class::Partner, "03360", "Uelzen"), bounds("ags"));
    assert_eq!(create(Class::County, "03360", "Uel\x1bzen"), bounds("name"));
    assert_eq!(create(Class::County, "03360", ""), bounds("name"));
}

#[test]
fn rejects_identity_from_another_network() {
    let other = NetworkId::derive("other", &[0; 16]);
    let verified = Identity::verify(create(&[1], 1).unwrap().bytes(), other);
    assert_eq!(verified, Err(IdentityError::WrongNetwork));
}

#[test]
fn delegation_rejects_missing_or_extra_signers() {
    let signer = uelzen(&[1, 2, 3], 2);
    for seeds in [[1, 2, SIGNING], [1, 3, SIGNING], [2, 3, SIGNING]] {
        assert_eq!(resigned(&signer, &seeds), Ok(()));
    }
    let invalid: [&[u8]; 6] = [
        &[],
        &[1, SIGNING],
        &[1, 2],
        &[1, 2, 3],
        &[1, 9, SIGNING],
        &[1, 2, 3, SIGNING],
    ];
    for seeds in invalid {
        assert_eq!(resigned(&signer, seeds), Err(DelegationError::Signatures));
    }
}

#[test]
fn root_key_cannot_be_the_signing_key() {
    let identity = Arc::new(create(&[1, 2, 3], 2).unwrap());
    let signer = Signer::delegate(identity, &[&key(1), &key(2)], key(3), 1);
    assert_eq!(signer.err(), Some(DelegationError::Signatures));
}

#[test]
fn delegation_is_bound_to_publisher_and_key() {
    let signer = uelzen(&[1], 1);
    let other = uelzen(&[1, 2], 2);
    let new = |identity: &Arc<Identity>, seed| {
        Signer::new(identity.clone(), signer.delegation().bytes(), key(seed)).err()
    };
    assert_eq!(
        new(other.identity(), SIGNING),
        Some(DelegationError::WrongPublisher)
    );
    assert_eq!(new(signer.identity(), 8), Some(DelegationError::WrongKey));
}

#[test]
fn largest_delegation_is_within_size_limit() {
    let roots = [1, 2, 3, 4, 5];
    let identity = Arc::new(create(&roots, ROOT_KEYS_MAX).unwrap());
    let signer = with_keys(&roots, |keys| {
        Signer::delegate(identity, keys, key(7), u64::MAX)
    });
    assert!(signer.unwrap().delegation().bytes().len() <= DELEGATION_BYTES_MAX);
}

#[test]
fn epoch_increases_even_if_clock_is_behind() {
    let at = Timestamp::from_seconds;
    assert_eq!(next_epoch(at(1_000), None), 1_000);
    assert_eq!(next_epoch(at(1_000), Some(5_000)), 5_001);
    assert_eq!(next_epoch(at(0), None), 2);
}

proptest! {
    #[test]
    fn any_flipped_bit_is_rejected(at in any::<prop::sample::Index>(), bit in 0_u8..8) {
        let signer = uelzen(&[1], 1);
        let flipped = |bytes: &[u8]| {
            let mut flipped: Vec<u8> = bytes.to_vec();
            flipped[at.index(bytes.len())] ^= 1_u8 << bit;
            flipped
        };
        prop_assert!(Identity::verify_in_any_network(&flipped(signer.identity().bytes())).is_err());
        let delegation = flipped(signer.delegation().bytes());
        prop_assert!(Signer::new(signer.identity().clone(), &delegation, key(SIGNING)).is_err());
    }
}
