/** Go's `%v` of a float64: `0.5`, `1e+06`, `+Inf`. */
export function goFloat(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  if (Math.abs(value) < 1_000_000 && (value === 0 || Math.abs(value) >= 0.0001)) return String(value);
  return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
}
