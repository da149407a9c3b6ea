namespace ClusterPanel.Core.Kubeadm;

/// <summary>What a field of a kubeadm configuration contains.</summary>
internal enum ConfigurationFieldType
{
    /// <summary>What only the panel can determine. Its own value stays.</summary>
    Panel,

    /// <summary>A setting with which the panel cannot create a cluster.</summary>
    Refused,

    /// <summary>What can switch off one of kubeadm's add-ons, for which the panel has settings.</summary>
    AddOns,

    Text,

    /// <summary><c>true</c> or <c>false</c>.</summary>
    Flag,

    /// <summary>A whole number.</summary>
    Number,

    /// <summary>A number that can have decimals.</summary>
    Fraction,

    /// <summary>A duration such as <c>1m30s</c>.</summary>
    Duration,

    /// <summary>A list of texts.</summary>
    Texts,

    /// <summary>Texts by name.</summary>
    Map,

    /// <summary>Feature gates: <c>true</c> or <c>false</c> by name.</summary>
    Gates,

    /// <summary>Arguments of a program: a map, or from v1beta4 on a list of names and values.</summary>
    Arguments,

    /// <summary>Anything. The panel does not know its parts.</summary>
    Any,
}
