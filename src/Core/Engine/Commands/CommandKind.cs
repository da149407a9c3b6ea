using System.Text.Json.Serialization;

namespace ClusterPanel.Core.Engine;

/// <summary>How a planned command affects a host. The attributes contain the names in stored plans.</summary>
public enum CommandKind
{
    /// <summary>Changes nothing. Needs no fence and can run at any time.</summary>
    [JsonStringEnumMemberName("Look")]
    Read,

    /// <summary>A short change. Runs behind the fence.</summary>
    Change,

    /// <summary>A change that takes long or must not be interrupted. Runs behind the fence in its own systemd unit.</summary>
    [JsonStringEnumMemberName("Detached")]
    Background,

    /// <summary>Uploads a file from the panel.</summary>
    Upload,
}
