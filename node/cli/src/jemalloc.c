/* One arena, small per-thread caches, and free memory is returned to the OS after a second, because a node is
 * mostly idle. jemalloc reads this variable before `main`. Rust could export it only with `unsafe`, and
 * `cargo install --git` does not read .cargo/config.toml. */
const char *_rjem_malloc_conf = "narenas:1,tcache_max:16384,tcache_nslots_large:8,"
                                "tcache_nslots_small_min:4,tcache_nslots_small_max:32,dirty_decay_ms:1000,muzzy_decay_ms:0";
