using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Compatibility;

namespace ClusterPanel.Core.Preflight;

/// <summary>A warning as callers accept it. It lacks the measured value: a clock or a disk never has the same one twice.</summary>
/// <param name="Code">The check's key, the host's ID, and a hash of the cause.</param>
/// <param name="Sentence">The same in English.</param>
public sealed record HostWarning(string Code, string Sentence)
{
    internal static HostWarning Of(PreflightRow row, Finding found)
    {
        var cause = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(found.Cause!)))[..16];
        return new($"{found.Check.Key}:{row.HostId}:{cause}", EarlierCheckNames.Warning(row.HostName, found));
    }
}
