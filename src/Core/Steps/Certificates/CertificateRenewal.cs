using System.Text.Json.Serialization;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>The certificates that a plan renews even if they are valid.</summary>
/// <param name="Names">Names from <see cref="RenewableCertificate.Names"/>.</param>
/// <param name="NewSans">
/// True to give the API server's certificate the names in kubeadm's ConfigMap. False to keep the current ones.
/// </param>
public sealed record CertificateRenewal(IReadOnlyList<string> Names, bool NewSans = false)
{
    /// <summary>True to only write the files. Later stages restart the components.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WritesOnly { get; init; }

    /// <summary>True to wait until the API server has read its new certificate by itself, which it does from Kubernetes 1.17 on.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WithoutRestart { get; init; }

    /// <summary>True to give admin.conf the group of this deployment, which revokes the earlier ones.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NewAdminGroup { get; init; }

    /// <summary>The components that the step restarts.</summary>
    internal IEnumerable<string> Restarted => RenewableCertificate.Restarted(WritesOnly || WithoutRestart ? [] : Names);
}
