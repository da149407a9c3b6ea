using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

/// <summary>Pasted hosts on their way into the inventory. Their secrets stay in the form.</summary>
internal sealed record HostIntake
{
    public string Text { get; set; } = "";

    public string? User { get; set; } = "root";

    /// <summary>ID of the chosen credential. Empty for a new one, null before the first choice.</summary>
    public string? Credential { get; set; }

    public string? Bastion { get; set; }

    /// <summary>True if the form contains a secret.</summary>
    public bool HasSecrets { get; set; }

    /// <summary>The hosts that the list has added to the inventory. Null until the form is submitted.</summary>
    public IReadOnlyList<Guid>? AddedHosts { get; set; }

    /// <summary>The credential that was stored for them, or null.</summary>
    public Guid? AddedCredential { get; set; }

    public bool HasInvalidLines()
    {
        try
        {
            return HostList.Separate(Text, []).Refused.Length > 0;
        }
        catch (InvalidInputException)
        {
            return true;
        }
    }
}
