using System.Globalization;
using System.Net.NetworkInformation;
using System.Security.Cryptography;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Identifies this panel. Created at the first start. Hosts store it as part of their owner.</summary>
public sealed class PanelId
{
    private const string Key = "panel-id";
    private Guid? _value;

    /// <summary>Available after startup.</summary>
    public Guid Value => _value ?? throw new InvalidOperationException("The panel's id is read by StartDatabaseAsync, which has not run.");

    /// <summary>This panel and this process. The random part distinguishes processes with the same ID in different containers.</summary>
    /// <param name="address">The panel's URL, or null.</param>
    internal PanelIdentity ToIdentity(string? address, params IReadOnlyList<string> recoveryPaths)
    {
        var process = $"{Environment.MachineName}/{Environment.ProcessId}/{RandomNumberGenerator.GetHexString(8, lowercase: true)}";

        // Scripts for hosts contain it, so characters that a shell interprets are removed.
        var url = string.Concat((address ?? "").Where(c => char.IsAsciiLetterOrDigit(c) || "/:.[]-_".Contains(c)));
        var addresses = NetworkInterface.GetAllNetworkInterfaces().SelectMany(i => i.GetIPProperties().UnicastAddresses);
        return new(Value, url.Length > 0 ? $"{process}@{url}" : process)
        {
            Server = new(Environment.MachineName, [.. addresses.Select(a => a.Address.ToString())]) { RecoveryPaths = recoveryPaths },
        };
    }

    internal async Task LoadAsync(SettingStore settings, CancellationToken cancellationToken)
    {
        if (await settings.FindAsync(Key, cancellationToken) is { } stored)
        {
            _value = Guid.Parse(stored, CultureInfo.InvariantCulture);
            return;
        }

        var created = Guid.NewGuid();
        await settings.SaveAsync(Key, created.ToString("D", CultureInfo.InvariantCulture), cancellationToken);
        _value = created;
    }
}
