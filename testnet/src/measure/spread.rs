//! Percentiles of a measured value.

use serde_json::{Value, json};

/// A sorted list of samples.
#[derive(Clone, Debug, Default)]
pub(crate) struct Spread(Vec<u64>);

impl FromIterator<u64> for Spread {
    fn from_iter<I: IntoIterator<Item = u64>>(values: I) -> Self {
        let mut values: Vec<u64> = values.into_iter().collect();
        values.sort_unstable();
        Self(values)
    }
}

impl Spread {
    /// Returns the nearest-rank percentile, or 0 if there are no samples.
    pub(crate) fn percentile(&self, percent: usize) -> u64 {
        let rank = (self.0.len() * percent).div_ceil(100).max(1);
        self.0.get(rank - 1).copied().unwrap_or_default()
    }

    pub(crate) fn largest(&self) -> u64 {
        self.percentile(100)
    }

    /// Returns p50, p99 and the maximum as JSON, with `unit` appended to each key.
    pub(crate) fn document(&self, unit: &str) -> Value {
        json!({
            format!("p50_{unit}"): self.percentile(50),
            format!("p99_{unit}"): self.percentile(99),
            format!("max_{unit}"): self.largest(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_use_nearest_rank() {
        let spread: Spread = (1..=200).rev().collect();
        assert_eq!(
            [
                spread.percentile(50),
                spread.percentile(99),
                spread.largest()
            ],
            [100, 198, 200]
        );
        assert_eq!(Spread::default().percentile(99), 0);
        assert_eq!([7].into_iter().collect::<Spread>().percentile(1), 7);
    }
}
