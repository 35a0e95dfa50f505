/** The CEL rules of Gateways and HTTPRoutes, each as message → rule. The messages are those of the published resources. */

export const LISTENER_RULES = {
  "tls must not be specified for protocols ['HTTP', 'TCP', 'UDP']":
    "!has(self.tls) || !(self.protocol in ['HTTP', 'TCP', 'UDP'])",
  'tls mode must be Terminate for protocol HTTPS':
    "self.protocol != 'HTTPS' || !has(self.tls) || self.tls.mode == 'Terminate'",
  "hostname must not be specified for protocols ['TCP', 'UDP']":
    "!has(self.hostname) || !(self.protocol in ['TCP', 'UDP'])",
  'certificateRefs or options must be specified when mode is Terminate':
    "!has(self.tls) || self.tls.mode != 'Terminate' || has(self.tls.certificateRefs) || has(self.tls.options)",
};
const SAME_HOST = 'has(a.hostname) == has(b.hostname) && (!has(a.hostname) || a.hostname == b.hostname)';
export const LISTENERS_RULES = {
  'Listener name must be unique within the Gateway': 'self.all(a, self.exists_one(b, a.name == b.name))',
  'Combination of port, protocol and hostname must be unique for each listener': `self.all(a, self.exists_one(b, a.port == b.port && a.protocol == b.protocol && ${SAME_HOST}))`,
};

/** The type of a filter → the field with its settings. */
export const FILTER_FIELDS = {
  RequestHeaderModifier: 'requestHeaderModifier',
  ResponseHeaderModifier: 'responseHeaderModifier',
  RequestMirror: 'requestMirror',
  RequestRedirect: 'requestRedirect',
  URLRewrite: 'urlRewrite',
  ExtensionRef: 'extensionRef',
  CORS: 'cors',
};
export const FILTER_RULES = Object.fromEntries(
  Object.entries(FILTER_FIELDS).flatMap(([type, field]) => [
    [`filter.${field} must be nil if the filter.type is not ${type}`, `self.type == '${type}' || !has(self.${field})`],
    [`filter.${field} must be specified for ${type} filter.type`, `self.type != '${type}' || has(self.${field})`],
  ]),
);
export const FILTERS_RULES = {
  'May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite, but not both':
    '!self.exists(f, has(f.requestRedirect)) || !self.exists(f, has(f.urlRewrite))',
  ...Object.fromEntries(
    ['RequestHeaderModifier', 'ResponseHeaderModifier', 'RequestRedirect', 'URLRewrite', 'CORS'].map((type) => [
      `${type} filter cannot be repeated`,
      `self.filter(f, f.type == '${type}').size() < 2`,
    ]),
  ),
};
export const PATH_CHANGE_RULES = Object.fromEntries(
  Object.entries({ ReplaceFullPath: 'replaceFullPath', ReplacePrefixMatch: 'replacePrefixMatch' }).flatMap(
    ([type, field]) => [
      [`${field} must be specified when type is set to '${type}'`, `self.type != '${type}' || has(self.${field})`],
      [`type must be '${type}' when ${field} is set`, `self.type == '${type}' || !has(self.${field})`],
    ],
  ),
);
const WHEN_PLAIN = "when type one of ['Exact', 'PathPrefix']";
const IS_PATTERN = "self.type == 'RegularExpression'";
export const PATH_RULES = {
  [`value must be an absolute path and start with '/' ${WHEN_PLAIN}`]: `${IS_PATTERN} || self.value.startsWith('/')`,
  ...Object.fromEntries(
    ['//', '/./', '/../', '%2f', '%2F', '#'].map((part) => [
      `must not contain '${part}' ${WHEN_PLAIN}`,
      `${IS_PATTERN} || !self.value.contains('${part}')`,
    ]),
  ),
};
export const replacesOnePrefix = (type: 'RequestRedirect' | 'URLRewrite') => {
  const field = `f.${FILTER_FIELDS[type]}`;
  const replaces = `self.filters.exists(f, has(${field}) && has(${field}.path) && has(${field}.path.replacePrefixMatch))`;
  return {
    [`When using ${type} filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified`]: `!has(self.filters) || !${replaces} || (self.matches.size() == 1 && self.matches[0].path.type == 'PathPrefix')`,
  };
};
