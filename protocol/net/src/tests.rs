//! Integration tests with real swarms over loopback.

mod backing_off;
mod choosing_peers;
mod connecting;
mod county;
mod driving;
mod gossiping;
mod limiting;
mod small_buffers;
mod streaming;
mod swarms;
