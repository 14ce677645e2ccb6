//! Requests whose client disconnects.

use futures::FutureExt;
use kreisnetz_catalog::Head;
use kreisnetz_identity::Verified;
use tokio::sync::mpsc;

use super::*;

/// Records the sequence number of each announced head.
#[derive(Clone)]
struct Recorder(mpsc::Sender<u64>);

impl Announce for Recorder {
    fn announce(&self, signed: &PublishedHead) {
        self.0.try_send(signed.head.seq).unwrap();
    }

    fn holder_count(&self) -> usize {
        0
    }

    fn held_by(&self, _: &Verified<Head>) -> Vec<PublisherId> {
        Vec::new()
    }

    async fn is_connected(&self) -> bool {
        false
    }
}

#[tokio::test]
async fn update_is_announced_even_if_the_caller_cancels() {
    let [uelzen] = network(["uelzen"]);
    uelzen.authoring.publish(uelzen.request()).await.unwrap();
    let (sender, mut announced) = mpsc::channel(1);
    let authoring = Authoring::new(
        uelzen.home(),
        String::new(),
        uelzen.store_view.clone(),
        uelzen.authoring.sources.files.clone(),
        uelzen.authoring.storage.clone(),
        clock(),
        Recorder(sender),
    );
    let order = PublishCommand {
        changes: Vec::new(),
        based_on: authoring.sources.snapshot().own_rank(),
    };
    let _polled_once = authoring.sign(order).now_or_never();
    drop(authoring);
    assert_eq!(announced.recv().await, Some(2));
}
