/** The directives of nginx, by what the simulation does with them. @source https://nginx.org/en/docs/dirindex.html */

const namesIn = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

/** Block directives → contexts they are allowed in. */
export const BLOCKS: Readonly<Record<string, string>> = {
  events: 'main',
  http: 'main',
  stream: 'main',
  mail: 'main',
  server: 'http stream mail upstream',
  upstream: 'http stream',
  location: 'server location',
  if: 'server location',
  limit_except: 'location',
  map: 'http stream',
  geo: 'http stream',
  split_clients: 'http stream',
  types: 'http server location',
};

/** Blocks that contain data instead of directives. */
export const DATA_BLOCKS = namesIn('map geo split_clients types');

const SIMULATED = namesIn(
  `absolute_redirect access_log add_header alias allow auth_basic auth_basic_user_file autoindex break charset charset_types client_max_body_size daemon
default_type deny error_log error_page expires gzip gzip_min_length gzip_proxied gzip_types gzip_vary hash include index internal ip_hash limit_req
limit_req_dry_run limit_req_status limit_req_zone listen log_format log_not_found merge_slashes pid port_in_redirect proxy_connect_timeout
proxy_hide_header proxy_intercept_errors proxy_method proxy_next_upstream proxy_next_upstream_tries proxy_pass proxy_pass_header
proxy_pass_request_body proxy_pass_request_headers proxy_read_timeout proxy_redirect proxy_set_body proxy_set_header real_ip_header real_ip_recursive
recursive_error_pages resolver return rewrite root satisfy server server_name server_name_in_redirect server_tokens set set_real_ip_from ssl
ssl_certificate ssl_certificate_key stub_status sub_filter sub_filter_once sub_filter_types try_files underscores_in_headers user worker_processes`,
);

/** These change no answer: they tune nginx, or only adjust a directive that is lacking. */
const WITHOUT_ANSWER = namesIn(
  `accept_mutex accept_mutex_delay add_trailer addition_types aio aio_write ancient_browser ancient_browser_value auth_delay auth_request_set
autoindex_exact_size autoindex_localtime chunked_transfer_encoding client_body_buffer_size client_body_in_file_only client_body_in_single_buffer
client_body_temp_path client_body_timeout client_header_buffer_size client_header_timeout connection_pool_size create_full_put_path dav_access
debug_connection debug_points directio directio_alignment env epoll_events etag fastcgi_catch_stderr fastcgi_index fastcgi_keep_conn fastcgi_param
fastcgi_split_path_info gunzip_buffers gzip_buffers gzip_comp_level gzip_disable gzip_hash gzip_http_version gzip_no_buffer gzip_window http2
http2_body_preread_size http2_chunk_size http2_idle_timeout http2_max_concurrent_pushes http2_max_concurrent_streams http2_max_field_size
http2_max_header_size http2_max_requests http2_pool_size http2_push http2_push_preload http2_recv_buffer_size http2_recv_timeout
http2_streams_index_size http3 if_modified_since ignore_invalid_headers js_import js_path js_set keepalive keepalive_disable keepalive_min_timeout
keepalive_requests keepalive_time keepalive_timeout large_client_header_buffers least_conn limit_conn_dry_run limit_conn_log_level limit_conn_status
limit_conn_zone limit_rate_after limit_req_log_level lingering_close lingering_time lingering_timeout load_module lock_file log_subrequest
map_hash_bucket_size map_hash_max_size master_process max_headers max_ranges memcached_gzip_flag min_delete_depth mirror_request_body modern_browser
modern_browser_value mp4_buffer_size mp4_max_buffer_size mp4_start_key_frame msie_padding msie_refresh multi_accept open_file_cache
open_file_cache_errors open_file_cache_events open_file_cache_min_uses open_file_cache_valid open_log_file_cache output_buffers override_charset
pcre_jit postpone_gzipping postpone_output preread_buffer_size proxy_buffer_size proxy_buffering proxy_buffers proxy_busy_buffers_size
proxy_cache_background_update proxy_cache_bypass proxy_cache_convert_head proxy_cache_key proxy_cache_lock proxy_cache_lock_age
proxy_cache_lock_timeout proxy_cache_max_range_offset proxy_cache_methods proxy_cache_min_uses proxy_cache_path proxy_cache_revalidate
proxy_cache_use_stale proxy_cache_valid proxy_force_ranges proxy_headers_hash_bucket_size proxy_headers_hash_max_size proxy_http_version
proxy_ignore_client_abort proxy_ignore_headers proxy_max_temp_file_size proxy_next_upstream_timeout proxy_no_cache proxy_protocol
proxy_request_buffering proxy_responses proxy_send_lowat proxy_send_timeout proxy_socket_keepalive proxy_ssl_certificate_key proxy_ssl_ciphers
proxy_ssl_conf_command proxy_ssl_crl proxy_ssl_name proxy_ssl_password_file proxy_ssl_protocols proxy_ssl_server_name proxy_ssl_session_reuse
proxy_ssl_trusted_certificate proxy_ssl_verify_depth proxy_store_access proxy_temp_file_write_size proxy_temp_path proxy_timeout random read_ahead
referer_hash_bucket_size referer_hash_max_size request_pool_size reset_timedout_connection resolver_timeout rewrite_log scgi_param secure_link
secure_link_md5 secure_link_secret send_lowat send_timeout sendfile sendfile_max_chunk server_names_hash_bucket_size server_names_hash_max_size slice
source_charset ssi_ignore_recycled_buffers ssi_last_modified ssi_min_file_chunk ssi_silent_errors ssi_types ssi_value_length ssl_buffer_size
ssl_ciphers ssl_client_certificate ssl_conf_command ssl_crl ssl_dhparam ssl_early_data ssl_ecdh_curve ssl_engine ssl_ocsp ssl_ocsp_cache
ssl_ocsp_responder ssl_password_file ssl_prefer_server_ciphers ssl_preread ssl_protocols ssl_session_cache ssl_session_ticket_key ssl_session_tickets
ssl_session_timeout ssl_stapling ssl_stapling_file ssl_stapling_responder ssl_stapling_verify ssl_trusted_certificate ssl_verify_depth
sub_filter_last_modified subrequest_output_buffer_size tcp_nodelay tcp_nopush thread_pool timer_resolution types_hash_bucket_size types_hash_max_size
uninitialized_variable_warn use userid_domain userid_expires userid_flags userid_mark userid_name userid_p3p userid_path userid_service
uwsgi_modifier1 uwsgi_modifier2 uwsgi_param uwsgi_string valid_referers variables_hash_bucket_size variables_hash_max_size worker_aio_requests
worker_connections worker_cpu_affinity worker_priority worker_rlimit_core worker_rlimit_nofile worker_shutdown_timeout working_directory zone`,
);

/** The directives that are not simulated, by the requests whose answer they would change. Only these requests are refused. */
export const LACKING = {
  everyRequest: namesIn('mail stream'),
  overTls: namesIn('ssl_reject_handshake ssl_verify_client'),
  accessCheck: namesIn('auth_request'),
  tooManyAtOnce: namesIn('limit_conn'),
  content: namesIn('empty_gif fastcgi_pass flv grpc_pass js_content memcached_pass mp4 scgi_pass uwsgi_pass'),
  fileChange: namesIn('dav_methods'),
  file: namesIn('disable_symlinks'),
  compressedFile: namesIn('gzip_static'),
  directory: namesIn('random_index'),
  listing: namesIn('autoindex_format'),
  proxied: namesIn('proxy_bind proxy_limit_rate proxy_store'),
  proxiedOverTls: namesIn('proxy_ssl_certificate proxy_ssl_verify'),
  cacheable: namesIn('proxy_cache'),
  cookie: namesIn('proxy_cookie_domain proxy_cookie_flags proxy_cookie_path'),
  compressedResponse: namesIn('gunzip'),
  pageWithCommands: namesIn('ssi'),
  slowResponse: namesIn('limit_rate'),
  success: namesIn('add_after_body add_before_body userid xslt_stylesheet'),
  /** A request is refused when it needs their variable. */
  variable: namesIn('geo split_clients'),
  noRequest: namesIn('mirror post_action'),
} as const;

export function isLacking({ name, args }: { readonly name: string; readonly args: readonly string[] }): boolean {
  return args[0] !== 'off' && args[0] !== 'html' && Object.values(LACKING).some((names) => names.has(name));
}

/** The modules for other protocols have the same settings as the one for `proxy_pass`. */
export function isSimpleDirective(name: string): boolean {
  const asProxy = name.replace(/^(fastcgi|grpc|memcached|scgi|uwsgi)_/, 'proxy_');
  const isListed = (each: string) =>
    SIMULATED.has(each) || WITHOUT_ANSWER.has(each) || isLacking({ name: each, args: [] });
  return isListed(name) || isListed(asProxy);
}
