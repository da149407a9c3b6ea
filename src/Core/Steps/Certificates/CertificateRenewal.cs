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
}
