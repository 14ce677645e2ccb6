//! Percentiles of a measured value.

use serde_json::{Value, json};

/// A sorted list of samples.
#[derive(Clone, Debug, Default)]
pub(crate) struct Samples(Vec<u64>);

impl FromIterator<u64> for Samples {
    fn from_iter<I: IntoIterator<Item = u64>>(values: I) -> Self {
        let mut values: Vec<u64> = values.into_iter().collect();
        values.sort_unstable();
        Self(values)
    }
}

impl Samples {
    /// Returns the nearest-rank percentile, or 0 if there are no samples.
    pub(crate) fn percentile(&self, percent: usize) -> u64 {
        let rank = (self.0.len() * percent).div_ceil(100).max(1);
        self.0.get(rank - 1).copied().unwrap_or_default()
    }

    pub(crate) fn max(&self) -> u64 {
        self.percentile(100)
    }

    /// Returns p50, p99 and the maximum as JSON, with `unit` appended to each key.
    pub(crate) fn to_json(&self, unit: &str) -> Value {
        json!({
            format!("p50_{unit}"): self.percentile(50),
            format!("p99_{unit}"): self.percentile(99),
            format!("max_{unit}"): self.max(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_use_nearest_rank() {
        let samples: Samples = (1..=200).rev().collect();
        assert_eq!(
            [
                samples.percentile(50),
                samples.percentile(99),
                samples.max()
            ],
            [100, 198, 200]
        );
        assert_eq!(Samples::default().percentile(99), 0);
        assert_eq!([7].into_iter().collect::<Samples>().percentile(1), 7);
    }
}
