// Draws the requests, their latency and the errors of the last 15 minutes, with marks for failovers.

import { count } from "./cluster.js";
import { h, patch, setText } from "./dom.js";
import { formatMicros, formatNumber } from "./format-number.js";
import { formatMinute, formatTime } from "./format-time.js";
import uPlot from "./uplot.js";

const HEIGHT = 150;
const KINDS = ["read", "write", "list", "batch", "transaction", "lock"];
const LINEAR = { range: (plot, min, max) => [0, Math.max(1, max * 1.1)] };
// On a linear scale, one peak of the 99th percentile would flatten the median.
const LOGARITHMIC = { distr: 3, range: (plot, min, max) => uPlot.rangeLog(Math.min(min ?? 1e3, 1e3), Math.max(max, 1e4), 10, true) };

const CHARTS = [
  {
    title: "Requests", unit: "per second", figure: (step) => step.requests_per_second, format: formatNumber, scale: LINEAR,
    lines: KINDS.map((kind, index) => ({ label: kind, colour: `w${index}`, read: (step) => step.kinds[kind] })),
    ifEmpty: "No requests",
  },
  {
    title: "Latency", unit: "99th percentile", figure: (step) => step.p99_micros, format: formatMicros, scale: LOGARITHMIC,
    lines: [
      { label: "median", colour: "w3", read: (step) => step.p50_micros || null },
      { label: "99th percentile", colour: "w2", read: (step) => step.p99_micros || null }],
    ifEmpty: "No reads or writes",
  },
  {
    title: "Errors", unit: "per second", figure: (step) => step.errors_per_second, format: formatNumber, scale: LINEAR,
    lines: [{ label: "status 5xx", colour: "error", read: (step) => step.errors_per_second }],
    ifEmpty: "No errors",
  },
];

export function charts(store, root) {
  CHARTS.forEach((definition) => chart(store, root, definition));
}

function chart(store, root, { title, unit, figure, format, scale, lines, ifEmpty }) {
  const [period, number, legend] = [h("span", { class: "soft small" }), h("strong"), h("p", { class: "legend" })];
  const area = h("div", { class: "plot", role: "img", "aria-label": `${title} in the last 15 minutes` });
  root.append(h("section", { class: "card chart", "data-chart": title },
    h("header", {}, h("h2", {}, title), period), h("p", { class: "soft small" }, number, " ", unit), area, legend));
  const steps = () => store.get("activity")?.series ?? [];
  const isUsed = (line) => steps().some(line.read);
  const plot = new uPlot({
    ...plotOptions(lines, scale, format),
    hooks: { setCursor: [describe], draw: [() => markFailovers(plot, steps())] },
  }, undefined, area);

  /** Shows the figures of the step under the pointer, or else those of the latest step. */
  function describe() {
    const pointed = steps()[plot.cursor.idx];
    const step = pointed ?? steps().at(-1);
    if (step === undefined) {
      return;
    }
    setText(period, pointed ? formatTime(step.time * 1000) : "last 15 minutes");
    setText(number, format(figure(step)));
    const entries = lines.filter(isUsed).map(({ label, colour, read }) => h("span", {}, dot(colour), label, h("b", {}, format(read(step)))));
    const failover = pointed?.failovers ? `failover of ${count(step.failovers, "partition", "partitions")}` : "failover";
    patch(legend, entries.length > 0 ? entries : h("span", {}, ifEmpty),
      steps().some((each) => each.failovers) && h("span", { class: "failover" }, failover));
  }

  new ResizeObserver(() => area.clientWidth > 0 && plot.setSize({ width: area.clientWidth, height: HEIGHT })).observe(area);
  store.on(["activity", "theme"], () => {
    plot.setData([steps().map((step) => step.time), ...lines.map((line) => steps().map(isUsed(line) ? line.read : () => null))]);
    describe();
  });
}

/** The colours are functions, so that a redraw follows the theme. */
function plotOptions(lines, scale, format) {
  const axis = { stroke: () => themeColour("faint"), font: `11px ${getComputedStyle(document.body).fontFamily}`, ticks: { show: false } };
  const powersOfTen = (plot, index, min, max) => [1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8].filter((tick) => tick >= min && tick <= max);
  return {
    width: 300,
    height: HEIGHT,
    padding: [10, 16, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, sync: { key: "activity" }, points: { show: false } },
    scales: { y: scale },
    axes: [
      { ...axis, size: 24, space: 45, incrs: [60, 180, 300, 600], grid: { show: false }, values: (plot, ticks) => ticks.map((time) => formatMinute(time * 1000)) },
      {
        ...axis, size: 56, space: 24, grid: { stroke: () => themeColour("line"), width: 1 }, values: (plot, ticks) => ticks.map(format),
        ...(scale === LOGARITHMIC && { splits: powersOfTen, filter: (plot, ticks) => ticks }),
      }],
    series: [{}, ...lines.map(({ colour }) => ({
      stroke: () => themeColour(colour), fill: () => `${themeColour(colour)}1c`, width: 1.75,
      points: { show: false, size: 4, fill: () => themeColour(colour), filter: isolatedPoints },
    }))],
  };
}

/** A step without neighbours is not part of a line, so it needs a dot. */
function isolatedPoints(plot, line) {
  const values = plot.data[line];
  return [...values.keys()].filter((index) => values[index] && !Number.isFinite(values[index - 1] ?? values[index + 1]));
}

function markFailovers(plot, steps) {
  const { ctx: canvas, bbox: { top, height } } = plot;
  canvas.save();
  canvas.strokeStyle = themeColour("soft");
  canvas.lineWidth = devicePixelRatio;
  canvas.setLineDash([3 * devicePixelRatio]);
  for (const { time } of steps.filter((step) => step.failovers > 0)) {
    canvas.stroke(new Path2D(`M${Math.round(plot.valToPos(time, "x", true)) + 0.5} ${top} v${height}`));
  }
  canvas.restore();
}

function themeColour(name) {
  return getComputedStyle(document.body).getPropertyValue(`--${name}`);
}

function dot(colour) {
  const element = h("i", { class: "dot" });
  element.style.setProperty("--dot", `var(--${colour})`);
  return element;
}
