using System.Diagnostics.Metrics;
using OpenTelemetry;
using OpenTelemetry.Metrics;

namespace ClusterPanel.Web.Endpoints;

/// <summary>
/// The values of one scrape. A provider that outlived it would reserve memory while nobody scrapes, and would count the series of removed
/// clusters against its limit.
/// </summary>
internal sealed class Gauges
{
    private readonly Dictionary<(string Name, string Help), List<Measurement<long>>> _values = [];

    /// <summary>Adds a series, unless its value is unknown.</summary>
    public void Add(string name, string help, long? value, params (string Name, object Value)[] labels)
    {
        if (value is { } known)
        {
            _values.TryAdd((name, help), []);
            _values[(name, help)].Add(new(known, labels.Select(l => new KeyValuePair<string, object?>(l.Name, l.Value.ToString()))));
        }
    }

    public void Add(string name, string help, bool value, params (string Name, object Value)[] labels) =>
        Add(name, help, value ? 1 : 0, labels);

    public void Add(string name, string help, DateTimeOffset? value, params (string Name, object Value)[] labels) =>
        Add($"{name}_timestamp_seconds", help, value?.ToUnixTimeSeconds(), labels);

    /// <summary>Responds in the format that the request asks for.</summary>
    public async Task WriteAsync(HttpContext context)
    {
        // Providers find meters by name in the whole process, and scrapes can overlap.
        using var meter = new Meter(Guid.NewGuid().ToString());
        var limits = _values.ToDictionary(
            g => (Instrument)meter.CreateObservableGauge($"clusterpanel_{g.Key.Name}", () => g.Value, description: g.Key.Help),
            g => new MetricStreamConfiguration { CardinalityLimit = g.Value.Count }
        );
        using var provider = Sdk.CreateMeterProviderBuilder()
            // Variables such as OTEL_SDK_DISABLED are meant for other programs.
            .ConfigureServices(s => s.AddSingleton<IConfiguration>(new ConfigurationBuilder().Build()))
            .AddMeter(meter.Name)
            .AddView(gauge => limits[gauge])
            .AddPrometheusExporter(o => (o.ScopeInfoEnabled, o.TargetInfoEnabled) = (false, false))
            .Build();
        await new ApplicationBuilder(context.RequestServices)
            .UseOpenTelemetryPrometheusScrapingEndpoint(provider, _ => true, null, null, null)
            .Build()(context);
    }
}
