package clientcmd
