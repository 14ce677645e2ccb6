//! A TCP forwarder on loopback for simulating network outages.

use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;

/// Forwards connections from its own port to a node's port.
pub(crate) struct Line {
    pub(crate) port: u16,
    state: Arc<State>,
}

#[derive(Default)]
struct State {
    /// Both sockets of every connection forwarded since the last cut.
    ends: Mutex<Vec<TcpStream>>,
    is_blocked: AtomicBool,
}

impl Line {
    /// Starts forwarding to a loopback port. The threads run until the process exits.
    pub(crate) fn to(node: u16) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let (port, state) = (
            listener.local_addr().unwrap().port(),
            Arc::new(State::default()),
        );
        let shared = Arc::clone(&state);
        thread::spawn(move || {
            for caller in listener.incoming().map_while(Result::ok) {
                match TcpStream::connect(("127.0.0.1", node)) {
                    Ok(called) if !shared.is_blocked.load(Ordering::SeqCst) => {
                        shared.join(caller, called)
                    }
                    _ => drop(caller),
                }
            }
        });
        Self { port, state }
    }

    /// Closes all connections and rejects new ones until [`Self::mend`] is called.
    pub(crate) fn cut(&self) {
        self.state.is_blocked.store(true, Ordering::SeqCst);
        for end in self.state.ends.lock().unwrap().drain(..) {
            let _ = end.shutdown(Shutdown::Both);
        }
    }

    /// Accepts new connections again.
    pub(crate) fn mend(&self) {
        self.state.is_blocked.store(false, Ordering::SeqCst);
    }
}

impl State {
    fn join(&self, caller: TcpStream, called: TcpStream) {
        let clone = |end: &TcpStream| end.try_clone().unwrap();
        self.ends
            .lock()
            .unwrap()
            .extend([clone(&caller), clone(&called)]);
        let ways = [(clone(&caller), clone(&called)), (called, caller)];
        for (from, to) in ways {
            thread::spawn(move || forward(from, to));
        }
    }
}

fn forward(mut from: TcpStream, mut to: TcpStream) {
    let mut buffer = vec![0; 16 * 1024];
    while let Ok(count @ 1..) = from.read(&mut buffer) {
        if to.write_all(&buffer[..count]).is_err() {
            break;
        }
    }
    let _ = (from.shutdown(Shutdown::Both), to.shutdown(Shutdown::Both));
}
